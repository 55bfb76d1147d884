//! Finds source code that may add a setting to those of a properties file.
//!
//! Where the evaluator followed code to a client, its values decide. Only the other files are read as text.

use std::path::Path;

use foldhash::HashSet;

use super::assembler::{module_clients, module_root};
use crate::{
    base::source::{FileSpan, Source},
    input::{
        assembly::Files,
        client::{LayerSetting, LayerValue, LayeredClient},
        code::{constants, module::Module, source_file::SourceFile},
        document::GapKind,
        frameworks::config_source::{is_application_file, known_text},
        layout::{is_source_tree, is_test_code},
        search::{
            access::{Access, KeyConstant, accesses_to_constant, accesses_to_key, declares},
            code_with, has_outside_comments,
            lookups::{LOGIN_PROPERTY, supplies_login},
            without_comments,
        },
    },
    kafka::Role,
};

/// The defaults that the main checks warn of. Code that writes one confirms the finding.
const WEAK_DEFAULTS: [(&str, &str); 3] = [
    ("enable.auto.commit", "true"),
    ("isolation.level", "read_uncommitted"),
    ("processing.guarantee", "at_least_once"),
];

/// The code that may add settings to those loaded from a properties file.
pub(crate) struct CompletingCode {
    /// The final settings of the clients that may get the file, each with the file that writes it.
    evaluated: Vec<(Source, LayerSetting)>,
    /// The calls that may change the settings of those clients in a way that the evaluator does not follow.
    unknown_calls: Vec<FileSpan>,
    /// The source files that may be on the class path.
    sources: Vec<Source>,
    /// The names of the files that the evaluator followed to a client.
    followed: HashSet<String>,
}

/// A write of a key that a properties file lacks.
pub(crate) struct CodeWrite {
    pub(crate) source: Source,
    /// Whether it only repeats the weak default.
    pub(crate) is_weak: bool,
}

/// Whether a producer may get `key` from `file`, although it is not seen to load that file. Either a producer of the
/// module loads something unknown, or code names the file without passing it to a known client.
pub(crate) fn may_have_unseen_reader(file: &Source, key: &str, files: &Files) -> bool {
    let Some(root) = files.path(file).parent().and_then(|directory| module_root(directory, files)) else {
        return false;
    };
    let code = module_clients(&root, files);
    let clients = code.assembly.clients.iter().filter(|client| client.is_in_main_code());
    let (loaders, others): (Vec<_>, Vec<_>) = clients.partition(|client| client.loads(file.name()));
    if others
        .iter()
        .any(|client| matches!(client.role, Some(Role::Producer | Role::Streams)) && client.may_load(key))
    {
        return true;
    }

    let followed = loaders.iter().flat_map(|client| client.depends_on.iter().chain([&client.file]));
    let followed: HashSet<&str> = followed.map(Source::name).collect();
    let module = files.cached(&root, || ModuleSources(Module::read(&root, files).sources));
    let mut unfollowed =
        module.0.iter().filter(|code| !code.is_test && !followed.contains(code.source.name()));
    // The name has to end a string and follow a directory, so that a message or a longer name does not count.
    let paths = ['"', '/', ':'].map(|before| format!("{before}{}\"", file.file_name()));
    unfollowed.any(|code| has_outside_comments(&code.source, &paths.each_ref().map(String::as_str)))
}

impl CompletingCode {
    /// Finds the code that may add settings to `file`, searching its module or else the nearest source tree
    /// within the directory `top`. Returns `None` unless that code refers to the file or has a client with
    /// settings of unknown origin.
    pub(crate) fn of(file: &Source, top: &Path, files: &Files) -> Option<Self> {
        let path = files.path(file);
        let root = module_root(path.parent()?, files).or_else(|| {
            let parents = path.ancestors().skip(1).take_while(|directory| directory.starts_with(top));
            parents.map(|directory| directory.join("src")).find(|root| is_source_tree(root, files))
        })?;
        let code = module_clients(&root, files);
        let module = files.cached(&root, || ModuleSources(Module::read(&root, files).sources));

        let is_unresolved = |source: &Source| {
            code.assembly
                .gaps
                .iter()
                .any(|(at, gap)| gap.kind == GapKind::UNRESOLVED_CLIENT && at.name() == source.name())
        };
        let injects = |source: &Source| {
            is_application_file(file.file_name()) && has_outside_comments(source, &["@Value("])
        };
        let may_load = |source: &Source| {
            is_unresolved(source) || has_outside_comments(source, &[file.file_name()]) || injects(source)
        };

        let is_for_tests = is_test_code(&path, &root, files);
        let visible = module.0.iter().filter(|code| is_for_tests || !code.is_test);
        let sources: Vec<Source> = visible.map(|code| code.source.clone()).collect();
        if !sources.iter().any(may_load) {
            return None;
        }

        let names: HashSet<&str> = sources.iter().map(Source::name).collect();
        let clients = code.assembly.clients.iter().filter(|client| names.contains(client.file.name()));
        let may_get_file = |client: &&LayeredClient| {
            client.is_open()
                || client.sources().any(|read| read.name() == file.name())
                || may_load(&client.file)
        };
        let evaluated = clients.clone().filter(may_get_file).flat_map(final_settings).collect();

        let layers = clients.clone().filter(may_get_file).flat_map(|client| &client.layers);
        // A map that reaches no known client is opened at its first key, and not at a call.
        let is_call = |at: &FileSpan| at.source.text(at.span).contains('(');
        let unknown_calls = layers.filter_map(|layer| layer.opened_at.clone()).filter(is_call).collect();

        let writers = clients.flat_map(|client| {
            client.settings().map(|setting| writer_of(setting, client)).chain([&client.file])
        });
        let followed = writers.map(|source| source.name().to_owned()).collect();
        Some(Self { evaluated, unknown_calls, sources, followed })
    }

    /// Returns a write of `key`. It is weak only if all writes are.
    pub(crate) fn find_write(&self, key: &str) -> Option<CodeWrite> {
        let evaluated = self.evaluated.iter().filter(|(_, setting)| setting.key == key);
        let writes = evaluated.map(|(source, setting)| {
            // Each branch is a client of its own, so a write that another branch replaces is listed with that one.
            let value = known_text(setting).or(setting.only_text.as_deref());
            CodeWrite { source: source.clone(), is_weak: value.is_some_and(|value| is_weak(key, value)) }
        });
        let constants = self.constants_for(key);
        writes
            .chain(self.unknown_write(key, &constants))
            .chain(self.writes_in_text(key, &constants))
            .chain(self.login_through_jvm(key))
            .min_by_key(|write| write.is_weak)
    }

    /// Returns the module's own constants for `key`.
    fn constants_for(&self, key: &str) -> Vec<KeyConstant> {
        let mut constants = Vec::new();
        for source in &self.sources {
            let Some(text) = code_with(source, &[key]) else { continue };
            for (_, access) in accesses_to_key(&text, key) {
                if let Access::Named(name) = access {
                    constants.push(KeyConstant { name: name.into(), file: source.name().into() });
                }
            }
        }
        constants
    }

    /// Finds a call such as `computeIfAbsent`, which gets both a client's settings and `key`.
    fn unknown_write(&self, key: &str, constants: &[KeyConstant]) -> Option<CodeWrite> {
        let call = self.unknown_calls.iter().find(|FileSpan { source, span }| {
            let text = without_comments(source.file_name(), source.text(*span).as_bytes());
            let confirms =
                |access: &Access<'_>| matches!(access, Access::Written(value) if is_weak(key, value));
            !accesses(&text, key, &names_of_key(source, key, constants)).iter().all(confirms)
        })?;
        Some(CodeWrite { source: call.source.clone(), is_weak: false })
    }

    /// Returns the writes of `key` in the files that lead to no known client.
    fn writes_in_text(&self, key: &str, constants: &[KeyConstant]) -> Vec<CodeWrite> {
        let mut writes = Vec::new();
        for source in self.sources.iter().filter(|source| !self.followed.contains(source.name())) {
            let names = names_of_key(source, key, constants);
            let Some(text) = code_with(source, &[&names[..], &[key]].concat()) else { continue };
            for access in accesses(&text, key, &names) {
                if let Access::Written(value) = access {
                    writes.push(CodeWrite { source: source.clone(), is_weak: is_weak(key, value) });
                }
            }
        }
        writes
    }

    /// A system property stands in for `sasl.jaas.config`, and reaches every client.
    fn login_through_jvm(&self, key: &str) -> Option<CodeWrite> {
        if key != "sasl.jaas.config" {
            return None;
        }
        let supplies = |source: &&Source| source.contains_any(&[LOGIN_PROPERTY]) && supplies_login(source);
        let source = self.sources.iter().find(supplies)?;
        Some(CodeWrite { source: source.clone(), is_weak: false })
    }
}

/// Returns the last setting of each key that a client gets, with the file that writes it.
fn final_settings(client: &LayeredClient) -> Vec<(Source, LayerSetting)> {
    let mut seen = HashSet::default();
    let settings: Vec<&LayerSetting> = client.settings().collect();
    let last = settings
        .into_iter()
        .rev()
        .filter(|setting| seen.insert(&setting.key) && setting.value != LayerValue::Unset);
    last.map(|setting| (writer_of(setting, client).clone(), setting.clone())).collect()
}

fn writer_of<'a>(setting: &'a LayerSetting, client: &'a LayeredClient) -> &'a Source {
    setting.location().map_or(&client.file, |at| at.source())
}

/// Returns the names that stand for `key` in `source`: Kafka's constants, and those of the module that it can see.
fn names_of_key<'c>(source: &Source, key: &'c str, constants: &'c [KeyConstant]) -> Vec<&'c str> {
    let declares_name = |name: &str| code_with(source, &[name]).is_some_and(|text| declares(&text, name));
    let visible = constants
        .iter()
        .filter(|constant| constant.is_visible_in(source.name(), || declares_name(&constant.name)));
    let mut names: Vec<&str> = visible.map(|constant| constant.name.as_str()).collect();
    for name in constants::names_of(key) {
        names.push(name);
    }
    names
}

fn accesses<'t>(text: &'t str, key: &str, names: &[&str]) -> Vec<Access<'t>> {
    let of_constants = names.iter().flat_map(|name| accesses_to_constant(text, name));
    of_constants.chain(accesses_to_key(text, key)).map(|(_, access)| access).collect()
}

fn is_weak(key: &str, value: &str) -> bool {
    WEAK_DEFAULTS.iter().any(|(name, weak)| *name == key && weak.eq_ignore_ascii_case(value))
}

/// The source files of a module, cached under its root.
struct ModuleSources(Vec<SourceFile>);
