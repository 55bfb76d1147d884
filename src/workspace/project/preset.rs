//! Presets: named sets of rules that never change after their release, so that upgrading ackward does not
//! change a project's findings.

use std::sync::OnceLock;

pub(crate) use crate::analysis::rule::Edition;
use crate::{
    analysis::finding::Severity,
    analysis::rule::{RuleSet, definition::RuleStatus, rule, rules},
    input::assembly::{InputKind, InputKinds},
};

/// A named set of rules, with a maximum severity for each.
///
/// A project pins a preset so that upgrading ackward does not enable new rules or raise severities. A
/// released preset is frozen. Only the newest can be open, in which case it contains every stable rule.
#[derive(Debug, PartialEq, Eq)]
pub struct Preset {
    /// The preset's name: a year and a sequence number, such as `2026.1`.
    pub name: &'static str,
    pub(crate) edition: Edition,
    /// One line per rule: its id, a tab and its highest severity. `None` while the preset is open.
    frozen: Option<&'static str>,
}

/// A preset's rules and maximum severities, indexed for fast lookup.
struct PresetIndex {
    set: RuleSet,
    /// The maximum severity of each rule, sorted by rule id.
    max_severities: Vec<(&'static str, Severity)>,
}

impl Preset {
    pub(crate) const V2026_1: Self =
        Self { name: "2026.1", edition: Edition::V2026_1, frozen: Some(include_str!("presets/2026.1.txt")) };
    const V2026_2: Self =
        Self { name: "2026.2", edition: Edition::V2026_2, frozen: Some(include_str!("presets/2026.2.txt")) };
    const V2026_3: Self =
        Self { name: "2026.3", edition: Edition::V2026_3, frozen: Some(include_str!("presets/2026.3.txt")) };
    const V2026_4: Self =
        Self { name: "2026.4", edition: Edition::V2026_4, frozen: Some(include_str!("presets/2026.4.txt")) };
    const V2026_5: Self =
        Self { name: "2026.5", edition: Edition::V2026_5, frozen: Some(include_str!("presets/2026.5.txt")) };
    const V2026_6: Self =
        Self { name: "2026.6", edition: Edition::V2026_6, frozen: Some(include_str!("presets/2026.6.txt")) };
    const V2027_1: Self = Self { name: "2027.1", edition: Edition::V2027_1, ..Self::V2026_6 };
    const V2027_2: Self = Self { name: "2027.2", edition: Edition::V2027_2, ..Self::V2027_1 };
    const V2027_3: Self =
        Self { name: "2027.3", edition: Edition::V2027_3, frozen: Some(include_str!("presets/2027.3.txt")) };
    const V2027_4: Self =
        Self { name: "2027.4", edition: Edition::V2027_4, frozen: Some(include_str!("presets/2027.4.txt")) };

    /// Every preset, oldest first.
    pub const ALL: &'static [Self] = &[
        Self::V2026_1,
        Self::V2026_2,
        Self::V2026_3,
        Self::V2026_4,
        Self::V2026_5,
        Self::V2026_6,
        Self::V2027_1,
        Self::V2027_2,
        Self::V2027_3,
        Self::V2027_4,
    ];

    /// The preset used if a project does not specify one. It changes only with a major version (before 1.0,
    /// with a minor version).
    pub const DEFAULT: &'static Self = &Self::V2027_4;

    /// Whether the preset is unreleased and still gains every stable rule.
    pub const fn is_open(&self) -> bool {
        self.frozen.is_none()
    }

    /// Whether the preset's edition is `edition` or newer.
    pub(crate) fn includes(&self, edition: Edition) -> bool {
        self.edition >= edition
    }

    /// Returns the kinds of input that the preset enables.
    pub(crate) fn inputs(&self) -> InputKinds {
        match self.edition {
            Edition::V2026_1 => InputKinds::NONE,
            Edition::V2026_2 => InputKinds::before(InputKind::UnclaimedSettings),
            Edition::V2026_3 => InputKinds::before(InputKind::WrapperLibraries),
            Edition::V2026_4 => InputKinds::before(InputKind::StagelessEnvironments),
            Edition::V2026_5 => InputKinds::before(InputKind::StraySettings),
            Edition::V2026_6 => InputKinds::before(InputKind::TransactionPrefix),
            Edition::V2027_1 => InputKinds::before(InputKind::AddressesByPort),
            Edition::V2027_2 | Edition::V2027_3 => InputKinds::before(InputKind::FrameworkVersions),
            Edition::V2027_4 => InputKinds::default(),
        }
    }

    /// Looks up a preset by name.
    pub fn named(name: &str) -> Option<&'static Self> {
        Self::ALL.iter().find(|preset| preset.name == name)
    }

    /// Returns the error message for an unknown preset name.
    pub fn unknown(name: &str) -> String {
        format!("unknown preset `{name}`; the newest is `{}`", Self::ALL[Self::ALL.len() - 1].name)
    }

    /// Returns the set of the preset's rules that exist in this build.
    pub fn set(&self) -> RuleSet {
        self.rule_index().set
    }

    /// Returns the maximum severity of a rule, or `None` if the rule is not in the preset.
    pub fn max_severity(&self, rule: &str) -> Option<Severity> {
        let max_severities = &self.rule_index().max_severities;
        max_severities.binary_search_by_key(&rule, |(id, _)| id).ok().map(|index| max_severities[index].1)
    }

    /// Returns the preset's rule index. It is built once, because every file needs it.
    fn rule_index(&self) -> &'static PresetIndex {
        static CACHE: [OnceLock<PresetIndex>; Preset::ALL.len()] =
            [const { OnceLock::new() }; Preset::ALL.len()];
        CACHE[self.edition as usize].get_or_init(|| {
            let mut max_severities: Vec<_> = self.rules().collect();
            max_severities.sort_by_key(|(id, _)| *id);
            PresetIndex {
                set: max_severities.iter().filter_map(|(id, _)| rule(id)).collect(),
                max_severities,
            }
        })
    }

    /// Returns the id and maximum severity of each rule in the preset.
    pub fn rules(&self) -> impl Iterator<Item = (&'static str, Severity)> + use<> {
        let open = if self.is_open() { rules() } else { &[] };
        let stable = open.iter().filter(|rule| rule.status == RuleStatus::Stable);
        let frozen = self.frozen.unwrap_or_default().lines().filter_map(|line| {
            let (rule, severity) = line.split_once('\t')?;
            let severity = [Severity::Info, Severity::Warning, Severity::Error]
                .into_iter()
                .find(|level| level.name() == severity)?;
            Some((rule, severity))
        });
        frozen.chain(stable.map(|rule| (rule.id, rule.severest)))
    }
}
