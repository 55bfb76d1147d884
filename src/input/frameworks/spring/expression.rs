//! Profile expressions such as `prod & !eu`, as Spring's `ProfilesParser` reads them.

/// The operands and the operator inside one pair of parentheses.
#[derive(Default)]
struct OperandGroup {
    operands: Vec<bool>,
    is_conjunction: bool,
    negates_next: bool,
}

impl OperandGroup {
    fn push(&mut self, operand: bool) {
        self.operands.push(operand != std::mem::take(&mut self.negates_next));
    }

    fn value(&self) -> bool {
        if self.is_conjunction { !self.operands.contains(&false) } else { self.operands.contains(&true) }
    }
}

const OPERATORS: [char; 6] = ['(', ')', '&', '|', '!', ','];

/// Whether any of the comma-separated profile expressions is true for the `active` profiles.
pub(super) fn matches(expressions: &str, active: &[String]) -> bool {
    expressions.split(',').any(|expression| {
        let mut outer = Vec::new();
        let mut group = OperandGroup::default();
        for piece in expression.split_inclusive(OPERATORS) {
            let name = piece.trim_end_matches(OPERATORS).trim();
            if !name.is_empty() {
                group.push(active.iter().any(|profile| profile == name));
            }

            // Each piece ends in the operator that follows its name, if there is one.
            match piece.chars().next_back() {
                Some('(') => outer.push(std::mem::take(&mut group)),
                Some(')') => {
                    let inner = std::mem::replace(&mut group, outer.pop().unwrap_or_default());
                    group.push(inner.value());
                }
                Some('&') => group.is_conjunction = true,
                Some('!') => group.negates_next ^= true,
                _ => {}
            }
        }
        group.value()
    })
}

/// The profiles that the expressions mention.
pub(super) fn profile_names(expressions: &str) -> impl Iterator<Item = String> {
    expressions.split(OPERATORS).map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned)
}

/// Finds a smallest set of profiles that satisfies the expressions, considering only the first ten profile
/// names.
pub(super) fn satisfying_profiles(expressions: &str) -> Option<Vec<String>> {
    let names: Vec<String> = profile_names(expressions).take(10).collect();
    let subset = |bits: u32| -> Vec<String> {
        names
            .iter()
            .enumerate()
            .filter(|(index, _)| bits >> index & 1 == 1)
            .map(|(_, name)| name.clone())
            .collect()
    };
    (0..1 << names.len()).map(subset).filter(|profiles| matches(expressions, profiles)).min_by_key(Vec::len)
}
