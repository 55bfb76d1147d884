//! Boolean formulas over unknown conditions, as reduced ordered binary decision diagrams.

use foldhash::HashMap;

/// A Boolean formula over unknown conditions, which describes a set of execution paths.
///
/// A guard is a handle into `Guards`. The representation is canonical, so equivalent formulas compare equal.
/// The lowest bit negates the node that the other bits index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Guard(usize);

impl Guard {
    pub(super) const NEVER: Self = Self(0);
    pub(super) const ALWAYS: Self = Self(1);
}

impl From<bool> for Guard {
    fn from(value: bool) -> Self {
        Self(value.into())
    }
}

impl std::ops::Not for Guard {
    type Output = Self;

    fn not(self) -> Self {
        Self(self.0 ^ 1)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Decision {
    /// The index of the condition that this node tests. Newer conditions are nearer the root, and the
    /// terminal node has 0.
    condition: usize,
    then: Guard,
    otherwise: Guard,
}

/// The store of all formulas of one evaluation.
pub(super) struct Guards {
    decisions: Vec<Decision>,
    hidden_conditions: Vec<bool>,
    known: HashMap<Decision, Guard>,
    conjunctions: HashMap<(Guard, Guard), Guard>,
    projections: HashMap<Guard, Guard>,
}

const MAX_CONDITIONS: usize = 1_000;
const MAX_CONJUNCTIONS: usize = 20_000;

impl Guards {
    pub(super) fn new() -> Self {
        Self {
            decisions: vec![Decision { condition: 0, then: Guard::NEVER, otherwise: Guard::NEVER }],
            hidden_conditions: vec![false],
            known: HashMap::default(),
            conjunctions: HashMap::default(),
            projections: HashMap::default(),
        }
    }

    /// Whether a size limit has been exceeded, after which the results of [`Self::and`] are meaningless.
    pub(super) fn is_exhausted(&self) -> bool {
        self.hidden_conditions.len() > MAX_CONDITIONS || self.conjunctions.len() > MAX_CONJUNCTIONS
    }

    /// Returns the cost of the formulas built so far, in evaluation steps.
    pub(super) fn cost(&self) -> usize {
        self.conjunctions.len()
    }

    /// Creates a condition that may be either true or false at run time.
    pub(super) fn new_free_condition(&mut self) -> Guard {
        self.new_condition(false)
    }

    /// Creates a condition. A *hidden* condition has a fixed outcome that the evaluator cannot determine, so
    /// one arm may never run.
    pub(super) fn new_condition(&mut self, is_hidden: bool) -> Guard {
        self.hidden_conditions.push(is_hidden);
        self.make_node(self.hidden_conditions.len() - 1, Guard::ALWAYS, Guard::NEVER)
    }

    /// Returns the formula that is true if `guard` is true for some outcome of the hidden conditions.
    pub(super) fn eliminate_hidden_conditions(&mut self, guard: Guard) -> Guard {
        if let Some(cached) = self.projections.get(&guard) {
            return *cached;
        }
        let condition = self.decisions[guard.0 / 2].condition;
        if condition == 0 || self.is_exhausted() {
            return guard;
        }

        let (then, otherwise) = self.cofactors(guard, condition);
        let then = self.eliminate_hidden_conditions(then);
        let otherwise = self.eliminate_hidden_conditions(otherwise);
        let projection = if self.hidden_conditions[condition] {
            self.or(then, otherwise)
        } else {
            self.make_node(condition, then, otherwise)
        };
        self.projections.insert(guard, projection);
        projection
    }

    pub(super) fn and(&mut self, a: Guard, b: Guard) -> Guard {
        let (a, b) = (a.min(b), a.max(b));
        if a == Guard::ALWAYS || a == b {
            return b;
        }
        if a == Guard::NEVER || a == !b || self.is_exhausted() {
            return Guard::NEVER;
        }
        if let Some(cached) = self.conjunctions.get(&(a, b)) {
            return *cached;
        }

        let condition = self.decisions[a.0 / 2].condition.max(self.decisions[b.0 / 2].condition);
        let (a_then, a_otherwise) = self.cofactors(a, condition);
        let (b_then, b_otherwise) = self.cofactors(b, condition);
        let then = self.and(a_then, b_then);
        let otherwise = self.and(a_otherwise, b_otherwise);
        let both = self.make_node(condition, then, otherwise);
        self.conjunctions.insert((a, b), both);
        both
    }

    pub(super) fn or(&mut self, a: Guard, b: Guard) -> Guard {
        !self.and(!a, !b)
    }

    pub(super) fn overlap(&mut self, a: Guard, b: Guard) -> bool {
        self.and(a, b) != Guard::NEVER
    }

    pub(super) fn implies(&mut self, a: Guard, b: Guard) -> bool {
        !self.overlap(a, !b)
    }

    /// Returns `guard` simplified for `condition` being true, and for it being false.
    fn cofactors(&self, guard: Guard, condition: usize) -> (Guard, Guard) {
        let decision = self.decisions[guard.0 / 2];
        if decision.condition != condition {
            return (guard, guard);
        }

        let is_negated = guard.0 & 1 == 1;
        if is_negated { (!decision.then, !decision.otherwise) } else { (decision.then, decision.otherwise) }
    }

    fn make_node(&mut self, condition: usize, then: Guard, otherwise: Guard) -> Guard {
        if then == otherwise {
            return then;
        }
        // Never negating `otherwise` keeps the representation canonical.
        if otherwise.0 & 1 == 1 {
            return !self.make_node(condition, !then, !otherwise);
        }
        let decision = Decision { condition, then, otherwise };
        *self.known.entry(decision).or_insert_with(|| {
            self.decisions.push(decision);
            Guard((self.decisions.len() - 1) * 2)
        })
    }
}
