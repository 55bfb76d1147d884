//! Finds the code that commits the offsets of a consumer which also commits automatically.
//!
//! The consumer is not followed through the code. Either the commit's variable is assigned the construction, or
//! every consumer that the variable could hold commits automatically. The search never leaves the build module.

use std::path::Path;

use super::{
    commit_context::{CodePlace, CommitContext},
    poll_loops::Call,
    scan::Evaluations,
    source_scopes::Scope,
};
use crate::{
    base::{sort::sorted_unique, source::FileSpan, version::Family},
    input::{
        client::{ClientLibrary, LateCommit},
        code::{
            ir::{Expr, ExprKind, Name},
            jvm::{KAFKA, VERTX},
            module::Module,
            site::{CodeClient, ConfigStep, Location, Write},
            source_file::SourceFile,
            target::ClientTarget,
        },
        layout::{module_of, source_root},
    },
    kafka::Role,
};

/// Signs of Java consumers that a framework constructs and hands to the application.
const FRAMEWORK_CONSUMERS: [&str; 6] = [
    "ConsumerFactory",
    "KafkaHeaders.CONSUMER",
    "KafkaListener",
    "KafkaManualCommit",
    "KafkaReceiver",
    "@Incoming",
];

/// The methods of one library's consumer.
#[derive(Clone, Copy)]
struct ConsumerMethods {
    polls: &'static [&'static str],
    commits: &'static [&'static str],
}

impl ConsumerMethods {
    /// Sarama is absent because it commits only the offsets that the code has marked.
    fn of(target: &ClientTarget) -> Option<Self> {
        let (polls, commits): (&[_], &[_]) = match target.client_library {
            ClientLibrary::Java if target.library == KAFKA => (&["poll"], &["commitAsync", "commitSync"]),
            ClientLibrary::Java if target.library == VERTX => {
                (&["batchHandler", "handler", "poll"], &["commit"])
            }
            ClientLibrary::ConfluentPython => (&["consume", "poll"], &["commit"]),
            ClientLibrary::KafkaPython => (&["poll"], &["commit", "commit_async"]),
            ClientLibrary::Aiokafka => (&["getmany", "getone"], &["commit"]),
            ClientLibrary::ConfluentGo => {
                (&["Events", "Poll", "ReadMessage"], &["Commit", "CommitMessage", "CommitOffsets"])
            }
            ClientLibrary::Go(Family::KafkaGo) => (&["ReadMessage"], &["CommitMessages"]),
            ClientLibrary::Go(Family::FranzGo) => (
                &["PollFetches", "PollRecords"],
                &["CommitOffsets", "CommitOffsetsSync", "CommitRecords", "CommitUncommittedOffsets"],
            ),
            _ => return None,
        };
        Some(Self { polls, commits })
    }

    /// Whether `code` reads records from a variable called `name`.
    fn polls(self, code: &Expr, name: &Name) -> bool {
        if let ExprKind::Loop(_, collection, _) = &code.kind {
            return collection.last_name() == Some(name);
        }
        Call::of(code).is_some_and(|call| {
            self.polls.contains(&call.name) && call.receiver.and_then(Expr::last_name) == Some(name)
        })
    }
}

/// The commits of one library in a build module, each with the construction and the entry point of its consumer.
struct ModuleCommits(Vec<(Location, Name, LateCommit)>);

/// Returns a regular commit on the consumer `code`, which `file` creates.
pub(super) fn own_commit(code: &CodeClient, file: &SourceFile, module: &Module<'_>) -> Option<LateCommit> {
    if file.is_test
        || code.is_inferred()
        || !is_consumer(code.target)
        || code.writes().any(may_disable_auto_commit)
    {
        return None;
    }
    let methods = ConsumerMethods::of(code.target)?;

    let root = module_of(file.path.parent()?, module.files);
    let search = || {
        let sources = root.map_or_else(|| vec![file], |root| module_sources(root, file, module));
        find_commits(code.target, methods, &sources, module)
    };
    let commits = module.files.cached(&root.unwrap_or(&file.path).join(code.target.library), search);
    let (.., commit) =
        commits.0.iter().find(|(site, caller, _)| *site == code.site && *caller == code.entry_point)?;
    Some(commit.clone())
}

/// Returns the production code of the build module at `root` that can call the code of `file`.
fn module_sources<'a>(root: &Path, file: &SourceFile, module: &'a Module<'_>) -> Vec<&'a SourceFile> {
    let dialect = &file.front_end.dialect;
    let build_files = module.build().files_in_kafka_modules(module.files);
    build_files
        .filter(|other| !other.is_test && other.path.starts_with(root))
        .filter(|other| {
            other.front_end.dialect.name == dialect.name || (other.front_end.dialect.is_jvm && dialect.is_jvm)
        })
        .filter(|other| {
            other.path.parent().and_then(|directory| module_of(directory, module.files)) == Some(root)
        })
        .collect()
}

fn find_commits(
    target: &ClientTarget,
    methods: ConsumerMethods,
    sources: &[&SourceFile],
    module: &Module<'_>,
) -> ModuleCommits {
    let directories = sources.iter().filter(|file| file.has_marker).filter_map(|file| file.path.parent());
    let roots = sorted_unique(directories.map(|directory| source_root(directory, module.files)));
    let evaluations: Vec<_> =
        roots.into_iter().map(|root| Evaluations::for_root(root, module.files)).collect();

    let is_peer = |other: &ClientTarget| other.client_library == target.client_library && is_consumer(other);
    let is_complete = !sources.iter().any(|file| file.source.contains_any(&FRAMEWORK_CONSUMERS));
    let mut consumers = Consumers { sources, methods, all: Vec::new(), is_complete };
    let files = evaluations.iter().flat_map(|root| &root.0);
    for file in
        files.filter(|file| sources.iter().any(|searched| searched.source.name() == file.source.name()))
    {
        consumers.all.extend(file.evaluation.clients.iter().filter(|client| is_peer(client.target)));
        consumers.is_complete &= file.evaluation.exceeded.is_none()
            && !file.evaluation.unreached.iter().any(|(other, _)| is_peer(other));
    }
    // A map that was not traced to a construction may configure a consumer that a library creates.
    consumers.all.retain(|client| !client.is_inferred() || client.writes().any(may_disable_auto_commit));

    let mut commits = Vec::new();
    for &file in sources.iter().filter(|file| file.source.contains_any(methods.commits)) {
        let scopes = file.unit().map_or_default(|unit| Scope::all(unit));
        for scope in &scopes {
            for expression in scope.expressions() {
                let place = CodePlace { file, scope, expression };
                let Some(owners) = consumers.committed_at(place, &scopes) else { continue };

                let is_ambiguous = owners.iter().any(|owner| owner.site != owners[0].site);
                let variant = if is_ambiguous {
                    "several"
                } else {
                    match target.client_library.family() {
                        Family::KafkaGo => "fetch",
                        Family::FranzGo => "option",
                        _ => "default",
                    }
                };
                let commit = LateCommit {
                    at: FileSpan { source: file.source.clone(), span: expression.span },
                    variant,
                    shows_loss: false,
                };

                for owner in owners.iter().filter(|owner| owner.site == owners[0].site) {
                    commits.push((owner.site.clone(), owner.entry_point.clone(), commit.clone()));
                }
            }
        }
    }
    ModuleCommits(commits)
}

/// The consumers of one library in a build module.
struct Consumers<'a> {
    sources: &'a [&'a SourceFile],
    methods: ConsumerMethods,
    all: Vec<&'a CodeClient>,
    /// Whether the module has no other consumer of the library.
    is_complete: bool,
}

impl<'a> Consumers<'a> {
    /// Returns the consumers that `place` may commit, if it is a regular commit and they all commit automatically.
    /// `scopes` are those of its file.
    fn committed_at(&self, place: CodePlace<'_>, scopes: &[Scope<'_>]) -> Option<Vec<&'a CodeClient>> {
        let call = Call::of(place.expression).filter(|call| self.methods.commits.contains(&call.name))?;
        let variable = call.receiver?;
        let source = &place.file.source;
        let name = variable.last_name()?;

        let mut owners = self.all.clone();
        owners.retain(|client| place.scope.holds_client(variable, client, source, scopes));
        let is_held = !owners.is_empty();
        if !is_held {
            if !self.is_complete
                || !self.may_be_consumer(name, call.name)
                || self.comes_from_library(name, scopes)
            {
                return None;
            }
            owners.clone_from(&self.all);
        }

        // The rule judges a single consumer by its effective settings, which include the files that it loads.
        if owners.len() > 1 && !owners.iter().all(|owner| commits_automatically(owner)) {
            return None;
        }

        let polling = if is_held { &[place.file] } else { self.sources };
        // A helper may get the module's only consumer under another name.
        let alias = match owners[..] {
            [only] => only.variable.as_deref().map(Name::from),
            _ => None,
        };
        if !polling.iter().any(|file| alias.iter().chain([name]).any(|name| self.is_polled_in(file, name))) {
            return None;
        }

        let has_switch = owners.iter().any(|owner| self.has_switch(owner));
        let context = CommitContext { sources: self.sources, polls: self.methods.polls, has_switch };
        if owners.iter().any(|owner| has_group(owner)) {
            owners.retain(|owner| has_group(owner));
        }
        owners.sort_by_key(|owner| owner.site.source.name() != source.name());
        context.is_regular(place, 0).then_some(owners)
    }

    /// Whether a variable with a commit `method` may be a consumer. Database connections have `commit` too.
    fn may_be_consumer(&self, name: &str, method: &str) -> bool {
        let mut assigned =
            self.all.iter().flat_map(|client| &client.variable).flat_map(|path| path.split('.'));
        !method.eq_ignore_ascii_case("commit")
            || name.to_lowercase().ends_with("consumer")
            || assigned.any(|part| part == name)
    }

    /// Whether a variable is assigned the result of a function from outside the module, which was not read.
    fn comes_from_library(&self, name: &Name, scopes: &[Scope<'_>]) -> bool {
        let declares = |file: &SourceFile, function: &str| {
            let mut classes = file.unit().into_iter().flat_map(|unit| unit.all_classes());
            classes.any(|class| class.functions.iter().any(|declared| *declared.name == *function))
        };
        scopes.iter().flat_map(|scope| scope.values_of(name)).any(|value| {
            let Some(call) = Call::all(value).next() else { return false };
            let mut files = self.sources.iter().filter(|file| file.has_marker);
            !self.all.iter().any(|client| client.site.span == call.span)
                && !files.any(|file| declares(file, call.name))
        })
    }

    fn is_polled_in(&self, file: &SourceFile, name: &Name) -> bool {
        if !file.has_word(name) {
            return false;
        }
        let code =
            file.unit().into_iter().flat_map(|unit| unit.all_classes()).flat_map(|class| class.expressions());
        code.flat_map(Expr::descendants).any(|part| self.methods.polls(part, name))
    }

    /// Whether the code that configures `client` sets auto-commit in any other way than by its literal value.
    fn has_switch(&self, client: &CodeClient) -> bool {
        let configures =
            |file: &SourceFile| client.inputs.iter().any(|at| at.source.name() == file.source.name());
        self.sources.iter().filter(|file| configures(file)).filter_map(|file| file.unit()).any(|unit| {
            let mut sites = unit
                .sites
                .iter()
                .filter(|site| site.key.is_some_and(|key| letters(key).contains("autocommit")));
            sites.any(|site| {
                !client.writes().any(|write| {
                    write.place.is_value_literal && write.place.key.overlaps_site(site, &unit.source)
                })
            })
        })
    }
}

fn is_consumer(target: &ClientTarget) -> bool {
    matches!(target.role, Role::Consumer | Role::Shared)
}

/// Returns a key in a spelling that all libraries share.
fn letters(key: &str) -> String {
    key.to_lowercase().replace(['.', '_'], "")
}

fn has_group(client: &CodeClient) -> bool {
    client.writes().any(|write| matches!(&*letters(&write.key), "groupid" | "consumergroup"))
}

fn may_disable_auto_commit(write: &Write) -> bool {
    match &*letters(&write.key) {
        "enableautocommit" | "enableautooffsetstore" => !write.value.text.eq_ignore_ascii_case("true"),
        "autocommitintervalms" => write.value.text == "0",
        "autocommitmarks" | "disableautocommit" | "transactionalid" => true,
        _ => false,
    }
}

/// Whether the code shows all settings of a consumer, and none of them disables auto-commit.
fn commits_automatically(client: &CodeClient) -> bool {
    ConsumerMethods::of(client.target).is_some()
        && client.steps.iter().all(|step| match step {
            ConfigStep::Set(write) => !may_disable_auto_commit(write),
            ConfigStep::Resource(_) | ConfigStep::Application(..) | ConfigStep::Open(..) => false,
            _ => true,
        })
}
