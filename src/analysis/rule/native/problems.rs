//! Reports the problems that a reader found while it built a client.

use crate::{
    analysis::rule::{
        collector::{FindingSite, Grade},
        definition::{Argument, Variant, rule},
        file_context::{FileContext, FindingLocation},
        message::{Details, Rendered},
    },
    input::client::Problem,
};

/// Reports the problems that the reader recorded for a client and for its effective settings.
pub(in crate::analysis::rule) fn report(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let client = cx.file.client;
    let Some(layered) = client.layered() else { return };

    for entry in client.entries() {
        let Some(setting) = entry.setting() else { continue };
        let Some(problem) = &setting.problem else { continue };
        let Some(rule) = rule(problem.rule) else { continue };
        let releases = setting.releases.map_or(cx.releases, |affected| affected.intersection(cx.releases));
        cx.with_releases(releases, |cx| {
            cx.add_finding(rule, FindingLocation::from(entry), || problem_details(problem));
        });
    }

    for problem in &layered.problems {
        let releases = problem.releases.map_or(cx.releases, |affected| affected.intersection(cx.releases));
        let Some(rule) = rule(problem.rule) else { continue };
        if !cx.options.is_enabled(rule) || releases.is_empty() {
            continue;
        }

        let source = problem.file.as_ref().unwrap_or(&layered.file);
        let at = problem.span.map(|span| source.at(span));
        let roles = if file.views.len() > 1 { cx.affected_roles(rule, at.as_ref()) } else { vec![file.role] };
        let site = FindingSite { file: file.id, at, keys: problem.keys.clone(), roles, inner: None };
        let render = || Rendered::of(rule, &problem_details(problem), None);
        cx.findings.add(rule, Grade::of(rule), site, releases, render);
    }
}

fn problem_details(problem: &Problem) -> Details {
    let argument = |name| Argument::ALL.iter().copied().find(|argument| argument.name() == name);
    let named = problem.arguments.iter().filter_map(|(name, value)| Some((argument(*name)?, value.clone())));
    let key = problem.keys.first().map(|key| (Argument::Key, key.clone()));
    Details {
        variant: problem.variant.and_then(Variant::named),
        arguments: named.chain(key).collect(),
        corrections: problem.corrections.clone(),
        ..Details::default()
    }
}
