//! Doubt blocks only if settings files cause it, and text shows it only if a line changed.

use super::{CLIENT, HOOK, edit, java, staged};

const STRONG: &str = "p.put(\"acks\", \"all\");";
const LIBRARY: &str = "com.acme.Defaults.apply(p);";

#[test]
fn a_removed_line_is_a_notice_if_code_may_supply_its_value() {
    let [before, after] = [STRONG, LIBRARY].map(java);
    assert_eq!(edit("A.java", &before, &after), "guarantee-in-doubt");
    let without_group = "bootstrap.servers=k:9092\nmax.poll.records=5\n";
    let manual = format!("{without_group}enable.auto.commit=false\n");
    assert!(edit("consumer.properties", &manual, without_group).starts_with("guarantee-lost"));
}

#[test]
fn text_shows_doubt_only_if_a_deciding_line_changed() {
    for (before, after, is_shown) in
        [("", LIBRARY, false), (STRONG, LIBRARY, true), ("", "p.put(\"acks\", Acme.acks());", true)]
    {
        let project = staged(&[CLIENT, ("A.java", &java(before))], &[("A.java", &java(after))]);
        assert_eq!(project.run_line(HOOK).err.contains("in doubt"), is_shown, "{before} {after}");
        assert!(project.run_line(&format!("{HOOK} -v")).err.contains("in doubt"));
        assert_eq!(project.json(HOOK)["notices"][0]["kind"], "guarantee-in-doubt");
    }
}
