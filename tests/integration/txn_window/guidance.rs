//! The other commands lead to the solver, and to the cure for a timeout's failures.

use crate::project::Project;

#[test]
fn explain_gives_the_cure() {
    for (question, cure) in [
        ("transaction.timeout.ms", "ackward txn-window"),
        ("read_committed consumers are blocked after the job was cancelled", "kafka-transactions.sh list"),
        ("ProducerFencedException", "raise max.poll.interval.ms"),
        (
            "Invalid transition attempted from state INITIALIZING to state ABORTING_TRANSACTION",
            "lower transaction.state.log.replication.factor",
        ),
    ] {
        let out = Project::new().run(&["explain", question]).completed().out;
        let out = out.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(out.contains(cure) && !out.contains("remove transactional.id"), "{out}");
    }
}
