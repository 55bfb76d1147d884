//! An unknown value hides no certain mistake, and is not itself taken for one.

use crate::{hook::CLIENT, project::Project};

#[test]
fn a_poll_interval_below_every_session_is_reported_beside_unknown_settings() {
    for (interval, status) in [(2000, 1), (20000, 0)] {
        let code = format!(
            "import org.apache.kafka.clients.consumer.*;\npublic class A {{ public Object open(java.util.Properties p) {{\n\
             p.put(\"max.poll.interval.ms\", {interval});\nreturn new KafkaConsumer<>(p, a, b); }} }}\n"
        );
        Project::with(&[CLIENT, ("A.java", &code)]).run_line("check").assert_status(status);
    }
}

#[test]
fn the_key_of_a_config_map_is_no_value() {
    let values = |name| {
        format!(
            "{name}:\n  facts:\n    CONNECT_BOOTSTRAP_SERVERS: broker_list\n    CONNECT_SECURITY_PROTOCOL: protocol\n"
        )
    };
    for (name, status) in [("envFromConfigMapKeys", 0), ("secretKeyRefs", 0), ("env", 1)] {
        Project::with(&[CLIENT, ("values.yaml", &values(name))]).run_line("check").assert_status(status);
    }
}
