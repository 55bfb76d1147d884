//! Bit sets of rules, with look-up by selector and by triggering key.

use super::rule::{ALWAYS, RULES, Rule, TRIGGERED, WORDS, rule, rules};
use crate::{analysis::rule::former_ids::FormerId, base::sort::sorted_unique, kafka::KeyId};

/// The selector that matches every rule.
const ALL: &str = "all";

/// The prefix of a group selector.
const GROUP_PREFIX: &str = "group:";

/// A set of built-in rules, stored as one bit per rule so that it is cheap to copy and combine.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleSet([u64; WORDS]);

impl RuleSet {
    /// The empty set.
    pub const NONE: Self = Self([0; WORDS]);

    /// The set of all rules.
    pub const ALL: Self = {
        let mut words = [u64::MAX; WORDS];
        if !RULES.len().is_multiple_of(64) {
            words[WORDS - 1] = (1 << (RULES.len() % 64)) - 1;
        }
        Self(words)
    };

    /// Returns the rules that a selector matches: `all`, a group such as `group:security`, or a rule id.
    pub fn named(name: &str) -> Option<Self> {
        if name == ALL {
            return Some(Self::ALL);
        }
        let named: Self = match name.strip_prefix(GROUP_PREFIX) {
            Some(group) => {
                rules().iter().filter(|rule| rule.group_names().any(|name| name == group)).collect()
            }
            None => match FormerId::find(name) {
                Some(former) => former.successors.iter().copied().filter_map(rule).collect(),
                None => rule(name).into_iter().collect(),
            },
        };
        (named != Self::NONE).then_some(named)
    }

    /// Whether a selector is `all` or a group, not a rule id.
    pub(crate) fn is_group_selector(name: &str) -> bool {
        name == ALL || name.starts_with(GROUP_PREFIX)
    }

    /// Returns the selectors that match several rules: `all`, and one for each group.
    pub fn names() -> impl Iterator<Item = String> {
        let groups = sorted_unique(rules().iter().flat_map(Rule::group_names));
        std::iter::once(ALL.to_owned())
            .chain(groups.into_iter().map(|group| format!("{GROUP_PREFIX}{group}")))
    }

    /// Returns the rules that run regardless of which keys a file sets.
    pub(in crate::analysis::rule) const fn unconditional() -> Self {
        Self(ALWAYS)
    }

    /// Adds the rules that can fire if `key` is set.
    pub(in crate::analysis::rule) fn add_triggered(&mut self, key: KeyId) {
        self.add(Self(TRIGGERED[key.index()]));
    }

    /// Adds the rules of another set.
    pub fn add(&mut self, other: Self) {
        for (word, other_word) in self.0.iter_mut().zip(other.0) {
            *word |= other_word;
        }
    }

    /// Removes the rules of another set.
    pub fn remove(&mut self, other: Self) {
        for (word, other_word) in self.0.iter_mut().zip(other.0) {
            *word &= !other_word;
        }
    }

    /// Adds `rule` if `included` is true, and removes it otherwise.
    pub fn set(&mut self, rule: &'static Rule, included: bool) {
        let index = rule.index();
        let bit = 1 << (index % 64);
        if included {
            self.0[index / 64] |= bit;
        } else {
            self.0[index / 64] &= !bit;
        }
    }

    /// Whether the set contains `rule`.
    pub fn contains(&self, rule: &'static Rule) -> bool {
        let index = rule.index();
        self.0[index / 64] >> (index % 64) & 1 == 1
    }

    /// Returns the rules that are in both sets.
    #[must_use]
    pub fn and(mut self, other: Self) -> Self {
        for (word, other_word) in self.0.iter_mut().zip(other.0) {
            *word &= other_word;
        }
        self
    }

    /// Iterates over the rules in order of id.
    pub fn iter(self) -> impl Iterator<Item = &'static Rule> {
        self.0.into_iter().enumerate().flat_map(|(index, mut word)| {
            std::iter::from_fn(move || {
                let bit = word.checked_ilog2()? as usize;
                let lowest = word.trailing_zeros() as usize;
                debug_assert!(lowest <= bit);
                word &= word - 1;
                Some(&RULES[index * 64 + lowest])
            })
        })
    }
}

impl FromIterator<&'static Rule> for RuleSet {
    fn from_iter<I: IntoIterator<Item = &'static Rule>>(rules: I) -> Self {
        let mut set = Self::NONE;
        for rule in rules {
            set.set(rule, true);
        }
        set
    }
}
