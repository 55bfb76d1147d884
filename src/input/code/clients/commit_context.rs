//! Decides by syntax whether a commit is a regular step of consuming, or only adds to auto-commit on some occasion.

use super::{
    poll_loops::{Call, leaves_loop},
    source_scopes::Scope,
};
use crate::input::{
    code::{
        ir::{Expr, ExprKind},
        source_file::SourceFile,
    },
    layout::split_words,
};

/// The starts of the words that name code for a rebalance or a shutdown.
const OCCASIONS: &str = "assign atexit cleanup close destroy disconnect dispose exit finaliz lost quit rebalanc revo \
                         shut sigchan sigint signal sigterm stop tear terminat";

/// Parts of the conditions that choose how offsets are committed, in lower case and without separators.
const MODES: [&str; 3] = ["autoack", "autocommit", "manual"];

/// How many levels of callers are examined.
const MAX_DEPTH: usize = 2;

/// An expression, with the function and the file that contain it.
#[derive(Clone, Copy)]
pub(super) struct CodePlace<'a> {
    pub file: &'a SourceFile,
    pub scope: &'a Scope<'a>,
    pub expression: &'a Expr,
}

/// The code that may call a commit.
pub(super) struct CommitContext<'a> {
    pub sources: &'a [&'a SourceFile],
    /// The methods that return records.
    pub polls: &'a [&'a str],
    /// Whether the code can switch auto-commit off. Any condition may then be that switch.
    pub has_switch: bool,
}

impl CommitContext<'_> {
    /// Whether `place` runs regularly while records are consumed. `depth` counts the callers that led here.
    pub(super) fn is_regular(&self, place: CodePlace<'_>, depth: usize) -> bool {
        let path = place.scope.path_to(place.expression);
        if is_for_occasion(place, &path) || self.is_guarded(place, &path) || self.ends_consuming(place, &path)
        {
            return false;
        }
        if depth == MAX_DEPTH || path.iter().any(|part| self.is_main_loop(part)) {
            return true;
        }
        self.has_regular_caller(place, depth).unwrap_or(!self.has_switch)
    }

    /// Whether the function around `place` is called regularly. Returns `None` if no other function names it.
    fn has_regular_caller(&self, place: CodePlace<'_>, depth: usize) -> Option<bool> {
        let name = &place.scope.function?.name;

        let mut answer = None;
        for &file in self.sources.iter().filter(|file| file.has_word(name)) {
            let scopes = file.unit().map_or_default(|unit| Scope::all(unit));
            for scope in
                scopes.iter().filter(|scope| scope.function.is_none_or(|caller| caller.name != *name))
            {
                for expression in scope.expressions().filter(|part| part.last_name() == Some(name)) {
                    if self.is_regular(CodePlace { file, scope, expression }, depth + 1) {
                        return Some(true);
                    }
                    answer = Some(false);
                }
            }
        }
        answer
    }

    /// Whether a condition may skip `place` if auto-commit is on.
    fn is_guarded(&self, place: CodePlace<'_>, path: &[&Expr]) -> bool {
        if self.has_switch && enclosing_conditions(path).next().is_some() {
            return true;
        }
        // An early return guards what follows it.
        place.scope.expressions().any(|part| {
            let ExprKind::If(condition, ..) = &part.kind else { return false };
            let text = place.file.source.text(condition.span).to_lowercase().replace(['.', '_', '-'], "");
            MODES.iter().any(|mode| text.contains(mode))
        })
    }

    /// Whether `place` runs only after an error, after the loop or on the way out of it.
    fn ends_consuming(&self, place: CodePlace<'_>, path: &[&Expr]) -> bool {
        for step in path.windows(2) {
            let ExprKind::Try(body, handlers, finally) = &step[0].kind else { continue };
            if handlers.iter().any(|handler| std::ptr::eq(handler, step[1])) {
                return true;
            }
            if std::ptr::eq(&raw const **finally, step[1])
                && body.descendants().any(|part| self.is_main_loop(part))
            {
                return true;
            }
        }
        if let Some(start) = path.iter().position(|part| self.is_main_loop(part)) {
            // A loop around the one that polls may only reconnect, so the innermost one decides.
            let poll_loop = path.iter().rfind(|part| self.is_poll_loop(part)).unwrap_or(&path[start]);
            return path[start..].iter().any(|part| leaves_loop(part, poll_loop));
        }
        // Code that seeks commits the new position, and no processed records.
        let ends = |call: Call<'_>| {
            ["close", "seek", "stop"].iter().any(|verb| call.name.to_lowercase().starts_with(verb))
        };
        place.scope.expressions().any(|part| self.is_main_loop(part) || Call::of(part).is_some_and(ends))
    }

    /// Whether an expression is a `while` loop, a loop that polls, or a loop over an object that it also commits.
    fn is_main_loop(&self, code: &Expr) -> bool {
        let ExprKind::Loop(variables, collection, body) = &code.kind else { return false };
        let commits_collection = |call: &Call<'_>| {
            call.name.starts_with("commit")
                && call.receiver.and_then(Expr::last_name) == collection.last_name()
        };
        variables.is_empty()
            || collection.last_name().is_some_and(|name| name.to_lowercase().ends_with("consumer"))
            || self.is_poll_loop(code)
            || Call::all(body).any(|call| commits_collection(&call))
    }

    /// Whether an expression is a loop whose body polls.
    fn is_poll_loop(&self, code: &Expr) -> bool {
        let ExprKind::Loop(_, _, body) = &code.kind else { return false };
        Call::all(body).any(|call| self.polls.contains(&call.name))
    }
}

fn names_occasion(text: &str) -> bool {
    split_words(text)
        .map(str::to_lowercase)
        .any(|word| OCCASIONS.split(' ').any(|start| word.starts_with(start)))
}

/// Whether `place` is in a callback, a function or a branch for a rebalance or a shutdown.
fn is_for_occasion(place: CodePlace<'_>, path: &[&Expr]) -> bool {
    if let Some(function) = place.scope.function {
        let annotations = function.modifiers.annotations.iter().map(|annotation| &annotation.name);
        let is_listener = function.modifiers.annotation(&["EventListener"]).is_some();
        if matches!(&*function.name, "__del__" | "__aexit__")
            || (is_listener && place.file.source.contains_any(&["ContextClosedEvent", "ContextStoppedEvent"]))
            || annotations.chain([&function.name]).any(|name| names_occasion(name))
        {
            return true;
        }
    }

    let classes = place.file.unit().into_iter().flat_map(|unit| &unit.anonymous);
    let classes = classes.filter(|class| class.span.contains(place.expression.span.start));
    if classes.flat_map(|class| &class.members).any(|name| names_occasion(name)) {
        return true;
    }

    if enclosing_conditions(path).any(|condition| names_occasion(&place.file.source.text(condition.span))) {
        return true;
    }
    path.iter().any(|part| match &part.kind {
        ExprKind::Let(name, _) => names_occasion(name),
        ExprKind::Assign(variable, _) => variable.last_name().is_some_and(|name| names_occasion(name)),
        ExprKind::Call(callee, _) => {
            let name = callee.last_name().map_or("", |name| name);
            name.to_lowercase().starts_with("subscribe")
                || names_occasion(callee.dotted_name().as_deref().unwrap_or(name))
        }
        _ => false,
    })
}

/// Returns the conditions around the end of `path`, except those of `while` loops.
fn enclosing_conditions<'a>(path: &[&'a Expr]) -> impl Iterator<Item = &'a Expr> {
    path.iter().enumerate().filter_map(|(index, part)| {
        let ExprKind::If(condition, ..) = &part.kind else { return None };
        let is_loop = matches!(path[..index].last(), Some(Expr { kind: ExprKind::Loop(names, ..), .. }) if names.is_empty());
        (!is_loop).then_some(&**condition)
    })
}
