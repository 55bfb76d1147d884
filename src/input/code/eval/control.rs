//! Evaluates blocks, jumps, loops and exception handlers.

use std::rc::Rc;

use foldhash::HashSet;

use super::{
    guard::Guard,
    machine::{Machine, Mutation, Operation},
    value::{Operand, SymbolicValue, Width},
};
use crate::input::code::{
    ir::{BREAK, CONTINUE, Expr, ExprKind, Name},
    site::{Location, OpenReason},
};

/// The maximum length of a list whose loop is unrolled. Longer lists are treated as unknown.
const MAX_UNROLLED: usize = 32;

impl Machine<'_> {
    pub(super) fn eval_block(&mut self, statements: &[Expr]) -> SymbolicValue {
        let Some((last, others)) = statements.split_last() else { return SymbolicValue::Null };
        self.with_scope(|machine| {
            for statement in others {
                machine.execute(statement);
            }
            machine.eval(last)
        })
    }

    /// Evaluates a statement without merging the values of its branches, which nothing uses.
    fn execute(&mut self, statement: &Expr) {
        let ExprKind::If(condition, then, otherwise) = &statement.kind else {
            return drop(self.eval(statement));
        };
        let is_true = self.eval_condition(condition, then, otherwise);
        self.fork([(is_true, then), (!is_true, otherwise)], |machine, arm| {
            machine.with_limits(|machine| {
                machine.execute(arm);
                SymbolicValue::Null
            })
        });
    }

    /// Evaluates the condition of an `if`, and returns the guard of its first branch.
    pub(super) fn eval_condition(&mut self, condition: &Expr, then: &Expr, otherwise: &Expr) -> Guard {
        self.context.found_key = None;
        let condition = self.eval(condition);
        let is_true = self.truthy_guard(&condition);
        self.record_unused_default(if is_true == Guard::NEVER { then } else { otherwise }, is_true);
        is_true
    }

    fn with_scope(&mut self, run: impl FnOnce(&mut Self) -> SymbolicValue) -> SymbolicValue {
        let declared = self.frame.variables.len();
        let value = run(self);
        self.frame.variables.truncate(declared);
        value
    }

    pub(super) fn with_label(
        &mut self,
        label: &str,
        run: impl FnOnce(&mut Self) -> SymbolicValue,
    ) -> SymbolicValue {
        let index = self.heap.exits.len();
        self.heap.exits.push(Vec::new());
        self.frame.labels.push((label.into(), index));
        let value = run(self);
        self.frame.labels.pop();
        let mut results = std::mem::take(&mut self.heap.exits[index]);
        results.push((self.path, value));
        self.join(results)
    }

    pub(super) fn eval_exit(&mut self, label: &Name, value: &Expr) -> SymbolicValue {
        let value = self.eval(value);
        match self.frame.labels.iter().rev().find(|(name, _)| name == label) {
            Some((_, index)) => self.heap.exits[*index].push((self.path, value)),
            // A jump to an unknown label makes the rest of the code impossible to analyse.
            None => self.fuel = 0,
        }
        self.join(Vec::new())
    }

    pub(super) fn eval_loop(&mut self, variables: &[Name], collection: &Expr, body: &Expr) -> SymbolicValue {
        let collection = self.eval_operand(collection);
        self.with_label(BREAK, |machine| {
            machine.iterate(&collection, Some(body), &mut |machine, element| {
                machine.with_scope(|machine| {
                    let parts = machine.destructure(element, variables.len());
                    for (name, part) in variables.iter().zip(parts) {
                        machine.declare(name, part.value, None);
                    }
                    machine.with_label(CONTINUE, |machine| machine.eval(body))
                });
            })
        });
        self.unknown()
    }

    /// Splits a loop element into `count` values: the element itself, or the key and value of a map entry.
    pub(super) fn destructure(&mut self, element: Operand, count: usize) -> Vec<Operand> {
        match (&element.value, count) {
            (_, 1) => vec![element],
            (SymbolicValue::Pair(pair), 2) => pair.to_vec(),
            (other, _) => {
                self.escape(other, &element.location);
                (0..count).map(|_| Operand::non_literal(self.unknown(), &element.location)).collect()
            }
        }
    }

    /// Runs `run` for each element of a known collection, or any number of times for an unknown one.
    pub(super) fn iterate(
        &mut self,
        collection: &Operand,
        body: Option<&Expr>,
        run: &mut dyn FnMut(&mut Self, Operand),
    ) -> SymbolicValue {
        let at = &collection.location;
        self.map_alternatives(&collection.value, |machine, collection| {
            let items = if let SymbolicValue::List(list) = collection {
                machine.heap.lists[*list].clone()
            } else {
                None
            };

            let is_done = match (collection, items) {
                (_, Some(items)) if items.len() <= MAX_UNROLLED => {
                    for (index, item) in (0..).zip(items) {
                        let pair = || {
                            [SymbolicValue::Number(index, Width::Int), item.clone()]
                                .map(|part| Operand::non_literal(part, at))
                        };
                        let element = if machine.dialect().name == "go" {
                            SymbolicValue::Pair(Rc::new(pair()))
                        } else {
                            item.clone()
                        };
                        run(machine, Operand::non_literal(element, at));
                    }
                    true
                }
                (SymbolicValue::Null, _) if machine.dialect().name == "go" => true,
                (SymbolicValue::Map(map), _) => machine.iterate_map(*map, run),
                _ => {
                    machine.escape(collection, at);
                    false
                }
            };

            if !is_done {
                machine.eval_repeated(body, at, &mut |machine| {
                    let element = Operand::non_literal(machine.unknown(), at);
                    run(machine, element);
                });
            }
            SymbolicValue::Null
        })
    }

    /// Calls `run` for each known entry of a map. Returns whether all of the map's entries are known.
    fn iterate_map(&mut self, map: usize, run: &mut dyn FnMut(&mut Self, Operand)) -> bool {
        let mut is_closed = true;
        for (guard, operation) in self.contents(map) {
            is_closed &= matches!(operation, Operation::Write(..));
            let Operation::Write(key, Some(value), place) = operation else { continue };
            let pair =
                [SymbolicValue::Text(key.clone()), value].map(|part| Operand::non_literal(part, &place.key));
            let entry = Operand::non_literal(SymbolicValue::Pair(Rc::new(pair)), &place.key);
            self.context.key_origins.push((key, place));
            self.run_if(guard, |machine| run(machine, entry.clone()));
            self.context.key_origins.pop();
        }
        is_closed
    }

    /// Evaluates code that may run any number of times. It runs once, and everything that it assigns becomes
    /// unknown.
    pub(super) fn eval_repeated(
        &mut self,
        body: Option<&Expr>,
        at: &Location,
        run: &mut dyn FnMut(&mut Self),
    ) {
        let entry = self.path;
        let before = self.heap.trail.len();
        if let Some(body) = body {
            self.invalidate_assigned_cells(body, at);
        }
        let start = self.heap.trail.len();
        let fuel = self.fuel;
        let cells = self.heap.cells.len();
        let was_in_loop = std::mem::replace(&mut self.context.is_in_loop, true);
        // Whether an unknown collection is empty does not count as a configuration branch.
        let runs = self.guards.new_condition(true);
        self.run_if(runs, run);
        self.context.is_in_loop = was_in_loop;

        let invalidated = self.heap.trail[before..start].to_vec();
        let mutations = self.mutations_since(start);
        let feeds_back = mutations.iter().any(|mutation| match *mutation {
            Mutation::Cell(cell) => cell < cells && !invalidated.contains(mutation),
            Mutation::Map(map, _) => self.heap.maps[map].last_read.is_some_and(|(then, _)| then < fuel),
        });
        let exit = std::mem::replace(&mut self.path, entry);
        for mutation in mutations {
            match mutation {
                Mutation::Cell(cell) => self.invalidate_cell(cell, at),
                // A second iteration may write a different value.
                Mutation::Map(map, index) if feeds_back => self.invalidate_operation(map, index, at),
                Mutation::Map(..) => {}
            }
        }
        self.path = exit;
    }

    /// Returns the mutations since trail position `start`, listing each cell once. Invalidating a cell is
    /// itself a mutation, so duplicates would double with each enclosing loop.
    fn mutations_since(&self, start: usize) -> Vec<Mutation> {
        let mut seen = HashSet::default();
        let is_new = |mutation: &Mutation| match mutation {
            Mutation::Cell(cell) => seen.insert(*cell),
            Mutation::Map(..) => true,
        };
        self.heap.trail[start..].iter().copied().filter(is_new).collect()
    }

    fn invalidate_assigned_cells(&mut self, body: &Expr, at: &Location) {
        for part in body.descendants() {
            let ExprKind::Assign(place, _) = &part.kind else { continue };
            let cell = match &place.kind {
                ExprKind::Name(name) => {
                    self.frame.variable(name).or_else(|| self.unqualified_field_cell(name))
                }
                ExprKind::Member(owner, name) if matches!(owner.kind, ExprKind::This) => {
                    self.unqualified_field_cell(name)
                }
                _ => self.place_cell(place),
            };
            if let Some(cell) = cell {
                self.invalidate_cell(cell, at);
            }
        }
    }

    /// Makes a cell's value unknown. The old value escapes, because it may still be reachable through the
    /// cell.
    pub(super) fn invalidate_cell(&mut self, cell: usize, at: &Location) {
        let old = self.load(cell);
        let unknown = self.escape_to_unknown(&[old], at);
        self.store(cell, &unknown);
    }

    /// Marks an earlier map operation as uncertain: it may not have happened, and its value is unknown.
    fn invalidate_operation(&mut self, map: usize, index: usize, at: &Location) {
        if self.heap.maps[map].builder.is_some() {
            return;
        }

        let (guard, operation) = self.heap.maps[map].log[index].clone();
        match operation {
            Operation::Write(key, _, place) => {
                let value = self.unknown();
                let is_set = self.guards.new_condition(true);
                let is_set = self.guards.and(is_set, guard);
                self.append(map, guard, Operation::Write(key.clone(), None, place.clone()));
                self.append(map, is_set, Operation::Write(key, Some(value), place));
            }
            Operation::Clear => self.mark_open(map, OpenReason::TooComplex, at),
            Operation::Other(_) => {}
        }
    }

    /// Evaluates a `try` statement. Each handler starts from a state in which any part of the body may have
    /// run.
    pub(super) fn eval_try(&mut self, body: &Expr, handlers: &[Expr], finally: &Expr) -> SymbolicValue {
        let entry = self.path;
        let start = self.heap.trail.len();
        let maps = self.heap.maps.len();
        let value = self.eval(body);
        let at = &self.locate(body.span);
        let mutations = self.mutations_since(start);
        let completed = self.path;

        let mut succeeds = entry;
        let mut results = Vec::new();
        for handler in handlers {
            let is_caught = self.guards.new_free_condition();
            self.path = self.guards.and(succeeds, is_caught);
            succeeds = self.guards.and(succeeds, !is_caught);

            self.cancel_exits();
            for mutation in &mutations {
                match *mutation {
                    Mutation::Cell(cell) => self.invalidate_cell(cell, at),
                    Mutation::Map(map, index) if map < maps => self.invalidate_operation(map, index, at),
                    Mutation::Map(..) => {}
                }
            }

            let value = self.eval(handler);
            results.push((self.path, value));
        }

        results.push((self.guards.and(completed, succeeds), value));
        let value = self.join(results);

        // `finally` also runs on the paths that jumped out or threw.
        let exit = std::mem::replace(&mut self.path, entry);
        self.eval(finally);
        self.path = self.guards.and(self.path, exit);
        value
    }

    /// Removes the current path from the pending jumps out of a `try` body, because the exception was thrown
    /// before them.
    fn cancel_exits(&mut self) {
        for (_, label) in &self.frame.labels {
            for (guard, _) in &mut self.heap.exits[*label] {
                *guard = self.guards.and(*guard, !self.path);
            }
        }
    }
}
