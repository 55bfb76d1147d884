//! Keeps the advice within the timeouts that `[[require]]` allows.

use super::participant::Participant;
use crate::{
    analysis::{
        rows::Requirement,
        rule::ValueConstraint,
        txn_window::{advice::Solution, millis::Millis, note::Note, window::Window},
    },
    base::text::join_and,
    kafka::key,
};

/// Adjusts the advised timeout to the nearest value in the window that `[[require]]` allows.
pub(super) fn constrain_advice(solution: &mut Solution, owner: &Participant) {
    let AllowedTimeouts { ranges, demands } = AllowedTimeouts::of(owner);
    solution.breaks_requirement = solution
        .current_timeout()
        .is_some_and(|present| intersect(&ranges, (present.get(), present.get())).is_empty());

    if demands.is_empty() {
        return;
    }
    let demands = join_and(&demands);
    let Some(advised) = solution.advice.timeout().map(Millis::get) else { return };

    let Window { floor, ceiling, .. } = solution.answer().window;
    let fitting = intersect(&ranges, (floor.get(), ceiling.get()));
    // Prefer a longer timeout, which keeps the headroom.
    let nearest = fitting
        .into_iter()
        .min_by_key(|&(min, max)| (max < advised, advised.clamp(min, max).abs_diff(advised)));
    let Some([min, max]) = nearest.map(|(min, max)| [Millis::new(min), Millis::new(max)]) else {
        solution.withhold_advice(&format!("{demands}, which leaves no value in the window"));
        return;
    };
    solution.recommend_timeout(Millis::new(advised).clamp(min, max));
    solution.allowed = [min, max];

    let message = format!("{demands}, so the advice is between {min} and {max}");
    let note = if solution.breaks_requirement { Note::warning(message) } else { Note::info(message) };
    solution.add_note(&note);
}

/// The timeouts that meet all requirements of a client.
struct AllowedTimeouts {
    /// Inclusive ranges, in milliseconds.
    ranges: Vec<(i64, i64)>,
    /// A description of each requirement on the timeout.
    demands: Vec<String>,
}

impl AllowedTimeouts {
    fn of(owner: &Participant) -> Self {
        let requirements = owner.applied.project.requirements(owner.configured.source().name().as_ref());

        let mut ranges = vec![(i64::MIN, i64::MAX)];
        let mut demands = Vec::new();
        for requirement in requirements
            .iter()
            .filter(|requirement| !requirement.is_unenforced && applies_to(requirement, owner))
        {
            let on_timeout = requirement
                .settings
                .iter()
                .filter(|(key, _)| key.java_or_self() == key::TRANSACTION_TIMEOUT_MS);
            for (_, allowed) in on_timeout {
                let Some(allowed_ranges) = allowed_ranges(allowed) else { continue };
                ranges = allowed_ranges.into_iter().flat_map(|range| intersect(&ranges, range)).collect();
                demands
                    .push(format!("{} requires transaction.timeout.ms to be {allowed}", requirement.origin));
            }
        }
        Self { ranges, demands }
    }
}

/// Whether a requirement applies to the owner's profile. A timeout set outside any profile always counts,
/// since every profile may inherit it.
fn applies_to(requirement: &Requirement, owner: &Participant) -> bool {
    let is_required = |name: &str| requirement.profiles.iter().any(|required| required == name);
    requirement.covers_service(owner.configured.identity().service_name())
        && (requirement.profiles.is_empty()
            || owner.configured.profile().is_none_or(|names| names.split(',').any(is_required)))
}

/// Returns `None` for a pattern, whose values cannot be listed.
fn allowed_ranges(allowed: &ValueConstraint) -> Option<Vec<(i64, i64)>> {
    match allowed {
        ValueConstraint::Range { min, max } => Some(vec![(min.unwrap_or(i64::MIN), max.unwrap_or(i64::MAX))]),
        ValueConstraint::OneOf(values) => Some(
            values.iter().filter_map(|value| value.trim().parse().ok()).map(|value| (value, value)).collect(),
        ),
        ValueConstraint::Pattern(..) => None,
    }
}

fn intersect(ranges: &[(i64, i64)], (from, to): (i64, i64)) -> Vec<(i64, i64)> {
    ranges.iter().map(|&(min, max)| (min.max(from), max.min(to))).filter(|(min, max)| min <= max).collect()
}
