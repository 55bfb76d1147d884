//! Finds the poll loops that commit after processing, and in which auto-commit could come first.
//!
//! librdkafka commits from its own thread, so any such loop counts. The Java consumer only commits in `poll()` and
//! `close()`, so a loop counts only if it can reach one of them with unprocessed records.

use std::collections::HashSet;

use super::source_scopes::{Scope, is_same_variable};
use crate::{
    base::{
        source::{FileSpan, Span},
        version::Family,
    },
    input::{
        client::LateCommit,
        code::{
            ir::{BREAK, Expr, ExprKind, LiteralValue, Operator, RETURN},
            jvm::KAFKA,
            site::CodeClient,
            source_file::SourceFile,
        },
    },
    kafka::Role,
};

pub(super) const POLLS: &[&str] = &["poll", "consume", "Poll", "ReadMessage"];
const COMMITS: &[&str] = &["commit", "commitSync", "commitAsync", "Commit", "CommitMessage", "CommitOffsets"];

/// The members of a record or a batch that do not give its contents, in lower case.
const METADATA: &[&str] = &[
    "count",
    "error",
    "isempty",
    "nextoffsets",
    "offset",
    "partition",
    "partitions",
    "size",
    "topic",
    "topicpartition",
];

/// The functions that take a record without processing it, in lower case.
const INERT: &[&str] = &[
    "debug",
    "debugf",
    "error",
    "errorf",
    "exception",
    "format",
    "fprintf",
    "info",
    "infof",
    "isinstance",
    "len",
    "log",
    "print",
    "printf",
    "println",
    "sprintf",
    "string",
    "trace",
    "warn",
    "warning",
];

/// Returns the commit in the poll loop of a consumer that `file` creates.
pub(super) fn late_commit(code: &CodeClient, file: &SourceFile) -> Option<LateCommit> {
    let is_java = code.target.library == KAFKA;
    let is_known = is_java || code.target.client_library.family() == Family::Librdkafka;
    if !is_known || code.target.role != Role::Consumer || !file.source.contains_any(&[".commit", ".Commit"]) {
        return None;
    }
    if may_switch_modes(code, file) {
        return None;
    }

    let scopes = Scope::all(file.unit()?);
    scopes.iter().find_map(|scope| {
        let mut loops = scope.expressions().filter_map(PollLoop::of);
        loops.find_map(|poll_loop| {
            let variant = if is_java { poll_loop.java_variant(scope)? } else { "timer" };
            let at = FileSpan { source: file.source.clone(), span: poll_loop.commit.span };
            let is_on_client = scope.holds_client(poll_loop.commit.receiver?, code, &file.source, &scopes);
            is_on_client.then_some(LateCommit { at, variant, shows_loss: true })
        })
    })
}

/// Whether an option may choose between auto-commit and the code's commit, so that they never run together.
fn may_switch_modes(code: &CodeClient, file: &SourceFile) -> bool {
    let mut sources = code.inputs.iter().map(|at| &at.source).chain([&file.source]);
    let write = code.writes().filter(|write| &*write.key == "enable.auto.commit").last();
    sources.any(|source| source.contains_any(&["enable.auto.", "ENABLE_AUTO_COMMIT"]))
        && (code.is_branch || write.is_none_or(|write| !write.place.is_value_literal))
}

/// A call of a function or method.
#[derive(Clone)]
pub(super) struct Call<'a> {
    pub receiver: Option<&'a Expr>,
    pub name: &'a str,
    pub arguments: Vec<&'a Expr>,
    pub span: Span,
}

impl<'a> Call<'a> {
    pub(super) fn of(expression: &'a Expr) -> Option<Self> {
        let ExprKind::Call(callee, arguments) = &expression.kind else { return None };
        let receiver = if let ExprKind::Member(owner, _) = &callee.kind { Some(&**owner) } else { None };
        let arguments = arguments.iter().map(|argument| &argument.value).collect();
        Some(Self { receiver, name: callee.last_name()?, arguments, span: expression.span })
    }

    pub(super) fn all(code: &'a Expr) -> impl Iterator<Item = Self> {
        code.descendants().filter_map(Self::of)
    }

    fn is_on(&self, object: Option<&Expr>, names: &[&str]) -> bool {
        names.contains(&self.name) && self.receiver.zip(object).is_some_and(|(a, b)| is_same_variable(a, b))
    }
}

/// A loop that polls, processes the records and then commits.
struct PollLoop<'a> {
    body: &'a Expr,
    commit: Call<'a>,
    /// The calls that get the contents of a record. There is at least one, and all precede the commit.
    processing: Vec<Call<'a>>,
}

impl<'a> PollLoop<'a> {
    fn of(expression: &'a Expr) -> Option<Self> {
        let ExprKind::Loop(_, _, body) = &expression.kind else { return None };
        let direct_parts = parts_where(body, |part| !matches!(part.kind, ExprKind::Loop(..)));
        let collections = direct_parts.iter().filter_map(|part| match &part.kind {
            ExprKind::Loop(_, collection, _) => Some(collection.descendants()),
            _ => None,
        });
        let mut calls = direct_parts.iter().copied().chain(collections.flatten()).filter_map(Call::of);
        let poll = calls.find(|call| call.receiver.is_some() && POLLS.contains(&call.name))?;

        let commits = regular_parts(body).into_iter().filter_map(Call::of);
        let commit =
            commits.filter(|call| call.is_on(poll.receiver, COMMITS)).max_by_key(|call| call.span.start)?;

        let records = Records::of(body, &poll, &commit);
        let is_processing = |call: &Call<'_>| {
            let is_iteration =
                call.name == "forEach" && call.receiver.is_some_and(|batch| records.are_in(batch));
            !INERT.contains(&&*call.name.to_ascii_lowercase())
                && !call.is_on(poll.receiver, &[call.name])
                && !commit.span.contains(call.span.start)
                && (is_iteration || call.arguments.iter().any(|argument| records.are_in(argument)))
        };
        let processing: Vec<_> = Call::all(body).filter(is_processing).collect();

        let is_between =
            |call: &Call<'_>| poll.span.end <= call.span.end && call.span.start < commit.span.start;
        (!processing.is_empty() && processing.iter().all(is_between)).then_some(Self {
            body,
            commit,
            processing,
        })
    }

    /// Returns the variant of the message that says how the Java consumer commits unprocessed records.
    fn java_variant(&self, scope: &Scope<'_>) -> Option<&'static str> {
        if self.fills_buffer() || self.hands_records_over() {
            Some("poll")
        } else {
            self.is_closed_on_failure(scope).then_some("close")
        }
    }

    /// Whether records wait in a collection until it has a certain size, and only then are committed.
    fn fills_buffer(&self) -> bool {
        let is_buffer = |size: &Expr| {
            Call::of(size).is_some_and(|size| {
                let name = size.receiver.and_then(Expr::last_name);
                let is_declared =
                    |part: &Expr| matches!(&part.kind, ExprKind::Let(declared, _) if Some(declared) == name);
                size.name == "size"
                    && self.processing.iter().any(|call| call.is_on(size.receiver, &["add", "addAll"]))
                    && !self.body.descendants().any(is_declared)
            })
        };
        let is_threshold = |part: &Expr| match &part.kind {
            ExprKind::Binary(Operator::Less | Operator::Greater, size, limit) => {
                is_buffer(size) && !matches!(limit.kind, ExprKind::Literal(LiteralValue::Int(..=1)))
            }
            _ => false,
        };

        self.body.descendants().any(|part| match &part.kind {
            ExprKind::If(condition, then, _) => {
                then.span.contains(self.commit.span.start) && condition.descendants().any(is_threshold)
            }
            _ => false,
        })
    }

    /// Whether an executor gets the records, and the loop commits explicit offsets without waiting for it.
    fn hands_records_over(&self) -> bool {
        let is_task = |task: &&Expr| matches!(task.kind, ExprKind::Lambda(_));
        let is_executor = |receiver: &Expr| {
            let name = receiver.last_name().map_or_default(|name| name.to_ascii_lowercase());
            name.contains("executor") || name.contains("pool")
        };
        let may_wait = |call: Call<'_>| {
            let name = call.name.to_ascii_lowercase();
            ["get", "join", "take", "acquire", "pause", "isdone"].contains(&&*name) || name.contains("wait")
        };
        let is_timeout = |argument: &Expr| Call::of(argument).is_some_and(|call| call.name.starts_with("of"));

        self.commit.name == "commitSync"
            && self.commit.arguments.first().is_some_and(|argument| !is_timeout(argument))
            && self.processing.iter().any(|call| {
                call.name == "execute"
                    && call.receiver.is_some_and(is_executor)
                    && call.arguments.iter().all(is_task)
            })
            && !Call::all(self.body).any(may_wait)
    }

    /// Whether an exception of the processing leaves the loop and closes the consumer, and no code commits on the way.
    fn is_closed_on_failure(&self, scope: &Scope<'_>) -> bool {
        let consumer = self.commit.receiver;
        let mut is_closed = false;
        let inside = self.processing[0].span.start;
        for part in scope.expressions() {
            let ExprKind::Try(body, handlers, finally) = &part.kind else { continue };
            if !self.processing.iter().any(|call| body.span.contains(call.span.start)) {
                continue;
            }

            let cleanup = || handlers.iter().chain([&**finally]).flat_map(Call::all);
            let is_in_loop = self.body.span.contains(part.span.start);
            let may_continue_loop =
                is_in_loop && !handlers.iter().all(|handler| leaves_loop(handler, self.body));
            if may_continue_loop
                || cleanup().any(|call| call.is_on(consumer, COMMITS) || call.is_on(consumer, &["seek"]))
            {
                return false;
            }

            // The resources of a `try` precede its block.
            let resources = if let ExprKind::Block(parts) = &body.kind { &parts[..] } else { &[] };
            let is_resource = |resource: &Expr| match &resource.kind {
                ExprKind::Let(name, _) => consumer.and_then(Expr::last_name) == Some(name),
                _ => consumer.is_some_and(|consumer| is_same_variable(resource, consumer)),
            };
            if !is_in_loop && body.span.contains(inside) {
                let is_auto_closed = scope.has_resources && resources.iter().any(is_resource);
                is_closed |=
                    is_auto_closed || Call::all(finally).any(|call| call.is_on(consumer, &["close"]));
            }
        }
        is_closed
    }
}

/// The expressions of a loop that hold the contents of the polled records.
struct Records<'a> {
    poll: Span,
    variables: HashSet<&'a str>,
}

impl<'a> Records<'a> {
    fn of(body: &'a Expr, poll: &Call<'a>, commit: &Call<'a>) -> Self {
        // The variable of Go's type switch is not bound to its subject.
        let committed = if commit.name == "CommitMessage" { &commit.arguments[..] } else { &[] };
        let variables = committed.iter().filter_map(|message| Some(&**message.last_name()?)).collect();

        let mut records = Self { poll: poll.span, variables };
        for part in parts_where(body, |_| true) {
            let (names, value) = match &part.kind {
                ExprKind::Let(name, value) => (std::slice::from_ref(name), value),
                ExprKind::Assign(place, value) => {
                    (place.last_name().map_or(&[][..], std::slice::from_ref), value)
                }
                ExprKind::Loop(names, collection, _) => (&names[..], collection),
                _ => continue,
            };
            if records.are_in(value) {
                records.variables.extend(names.iter().map(|name| &**name));
            }
        }
        records
    }

    fn are_in(&self, value: &Expr) -> bool {
        let is_metadata = |part: &Expr| {
            let name = Call::of(part).map(|call| call.name).or_else(|| match &part.kind {
                ExprKind::Member(_, name) => Some(name),
                _ => None,
            });
            name.is_some_and(|name| name == "len" || METADATA.contains(&&*name.to_ascii_lowercase()))
        };
        parts_where(value, |part| !is_metadata(part)).into_iter().any(|part| match &part.kind {
            ExprKind::Name(name) => self.variables.contains(&**name),
            ExprKind::Call(..) => part.span == self.poll,
            _ => false,
        })
    }
}

/// Returns an expression and its subexpressions in source order, without the children of those that `descends` rejects.
fn parts_where(code: &Expr, descends: impl Fn(&Expr) -> bool) -> Vec<&Expr> {
    let mut parts = Vec::new();
    let mut pending = vec![code];
    while let Some(part) = pending.pop() {
        parts.push(part);
        let first = pending.len();
        if descends(part) {
            part.for_each_child(&mut |child| pending.push(child));
        }
        pending[first..].reverse();
    }
    parts
}

/// Returns the parts of a loop's body, without its exception handlers and the branches that end the loop.
fn regular_parts(body: &Expr) -> Vec<&Expr> {
    let mut parts = parts_where(body, |part| !leaves_loop(part, body));
    let handlers = parts.iter().filter_map(|part| match &part.kind {
        ExprKind::Try(_, handlers, _) => Some(handlers.iter().map(|handler| handler.span)),
        _ => None,
    });
    let handlers: Vec<Span> = handlers.flatten().collect();
    parts.retain(|part| !handlers.iter().any(|handler| handler.contains(part.span.start)));
    parts
}

/// Whether `code` ends with a jump out of the loop that contains it. `enclosing` is that loop, or its body.
/// A `break` without a label always counts, even in an inner loop or `switch`.
pub(super) fn leaves_loop(code: &Expr, enclosing: &Expr) -> bool {
    match &code.kind {
        ExprKind::Block(statements) => statements.last().is_some_and(|last| leaves_loop(last, enclosing)),
        ExprKind::Exit(label, _) if matches!(&**label, RETURN | BREAK) => true,
        ExprKind::Exit(label, _) => {
            let is_target = |part: &Expr| matches!(&part.kind, ExprKind::Labeled(name, _) if name == label);
            label.starts_with(BREAK) && !enclosing.descendants().any(is_target)
        }
        other => matches!(other, ExprKind::Throw),
    }
}
