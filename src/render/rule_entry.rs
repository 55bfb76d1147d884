//! The reference entry of a rule, which `explain` and the Markdown reference both print.

use super::{join_and, join_or};
use crate::{
    analysis::{
        finding::Outcome,
        rule::{
            Rule,
            definition::{Applies, PolicyFlag, RuleStatus, ShownExample},
        },
    },
    base::version::{Family, VersionSet},
};

/// The facts and examples of a rule, in words and independent of the output format.
pub(super) struct RuleEntry {
    /// Pairs of a label and its text.
    pub(super) facts: Vec<(&'static str, String)>,
    /// The wrong example and its correction.
    pub(super) listings: Vec<Listing>,
    /// The code that the corrected settings need.
    pub(super) code: Option<CodeExample>,
}

/// Java code, with the paragraphs before and after it.
pub(super) struct CodeExample {
    pub(super) heading: &'static str,
    pub(super) introduction: &'static str,
    pub(super) java: &'static str,
    pub(super) remarks: &'static [&'static str],
}

/// The scenario `loops` of the broker harness compiles this very text, kills it around its commits, and stops it
/// while another instance takes over.
const TRANSACTIONAL_LOOP: CodeExample = CodeExample {
    heading: "a loop that sends its offsets in the transaction",
    introduction: "The producer needs a transactional.id. The subscribed consumer needs isolation.level=read_committed, \
        enable.auto.commit=false and auto.offset.reset=earliest. Without earliest, a new group can skip its first batch. \
        Your transform returns a ProducerRecord.",
    java: include_str!("transactional_loop.java"),
    remarks: &[
        "After an abort, the consumer must go back or stop, or the aborted records are skipped. It goes back to the committed \
         offset, because another instance may have taken over the batch.",
        "Read groupMetadata() right after poll(). With group.protocol=consumer, an evicted consumer rejoins in the background, \
         and its new metadata would commit a batch that another instance has already committed.",
        "If this loop throws, restart it with new clients. To shut it down, call consumer.wakeup() and wait for the loop to end.",
        "A listener container needs no such loop. It commits by itself, but sends the offsets in the transaction only with a \
         Kafka transaction manager.",
    ],
};

/// The files of an example, and what a check prints for them.
pub(super) struct Listing {
    pub(super) heading: String,
    /// Pairs of a role or path and the contents.
    pub(super) files: &'static [(&'static str, &'static str)],
    pub(super) output: Vec<String>,
}

impl RuleEntry {
    pub(super) fn of(rule: &Rule) -> Self {
        let roles: Vec<String> = rule.roles.iter().map(|role| role.name().replace('-', " ")).collect();
        let condition = match rule.applies {
            Applies::Everywhere => "",
            Applies::Complete => ", if the configuration is complete (--complete)",
            Applies::Fragment => ", if code may add settings (no --complete)",
        };
        let releases: Vec<String> =
            rule.releases().families().map(|family| describe_releases(rule.releases(), family)).collect();
        let groups: Vec<String> = rule.group_names().map(|group| format!("group:{group}")).collect();

        let mut facts = vec![
            ("severity", format_severity(rule)),
            ("outcome", describe_outcome(rule.outcome).into()),
            ("checks", join_and(&roles) + condition),
            ("releases", releases.join("; ")),
            ("selector", join_or(&groups)),
        ];
        if let Some(fix) = rule.fix {
            let safety = if fix.safe { "safe (--fix)" } else { "unsafe (--fix --unsafe-fixes)" };
            facts.push(("fix", safety.into()));
        }

        let code = PolicyFlag::OffsetsInTransaction.is_set_on(rule).then_some(TRANSACTIONAL_LOOP);
        Self { facts, listings: rule.shown_example().into_iter().flat_map(listings).collect(), code }
    }
}

/// Formats the range of a rule's severities, such as `warning to error`.
pub(super) fn format_severity(rule: &Rule) -> String {
    let status = if rule.status == RuleStatus::Preview { " (preview)" } else { "" };
    if rule.severest > rule.severity {
        format!("{} to {}{status}", rule.severity.name(), rule.severest.name())
    } else {
        format!("{}{status}", rule.severity.name())
    }
}

const fn describe_outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::RefusesToStart => "a failure at start-up",
        Outcome::FailsLater => "a failure after start-up",
        Outcome::SilentlyDifferent => "a different value is silently used",
        Outcome::WeakerGuarantee => "a guarantee is weaker than it appears",
        Outcome::Ignored => "the setting is ignored",
        Outcome::Hygiene => "it works, but is worth a review",
    }
}

/// Describes the releases of one library, such as `kafka-clients 3.0.0 and later`.
fn describe_releases(releases: VersionSet, family: Family) -> String {
    let family_releases = VersionSet::all_of(family);
    let describe = |(first, last)| {
        let starts_at_oldest = Some(first) == family_releases.iter().next();
        let ends_at_newest = Some(last) == family_releases.iter().last();
        match (starts_at_oldest, ends_at_newest) {
            (true, true) => "(all)".to_owned(),
            (false, true) => format!("{first} and later"),
            (_, false) if first == last => format!("{first}"),
            (true, false) => format!("up to {last}"),
            (false, false) => format!("{first} to {last}"),
        }
    };

    let ranges: Vec<String> = releases.of_family(family).runs().into_iter().map(describe).collect();
    family.format_with_library(ranges.join(", "))
}

fn listings(example: &ShownExample) -> [Listing; 2] {
    let heading = match example.args {
        "" => "wrong".to_owned(),
        args => format!("wrong ({args})"),
    };
    let output =
        vec![format!("{}: {}", example.severity.name(), example.message), format!("help: {}", example.help)];
    [
        Listing { heading, files: example.wrong, output },
        Listing { heading: "corrected".into(), files: example.corrected, output: Vec::new() },
    ]
}
