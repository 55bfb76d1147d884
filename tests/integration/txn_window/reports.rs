//! Each client has one report, and the format of the reports does not change the exit status.

use super::{FITTING, SPRING, run_in};
use crate::project::Project;

#[test]
fn every_format_has_the_exit_status_of_all_clients() {
    let timeout = "spring.kafka.producer.properties.transaction.timeout.ms";

    for (in_prod, status, shown) in
        [("460000", 0, Some(450_000)), ("5000", 1, Some(5_000)), ("${TIMEOUT}", 2, None)]
    {
        let text = format!(
            "{SPRING}{timeout}=450000\n#---\nspring.config.activate.on-profile=prod\n{timeout}={in_prod}\n"
        );
        let project = Project::repository(&[("application.properties", &text)]);
        let check =
            |format| run_in(&project, &format!("application.properties {FITTING} --check --format {format}"));

        for format in ["text", "json", "markdown", "svg"] {
            check(format).assert_status(status);
        }
        assert_eq!(check("json").json()["inputs"]["timeout_ms"].as_u64(), shown, "{in_prod}");
    }
}
