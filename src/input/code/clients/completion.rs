//! Finds source code that may add a setting to those of a properties file.

use std::path::Path;

use memchr::memmem;

use super::{
    accounting::UNRESOLVED,
    assembler::{module_clients, module_root},
};
use crate::{
    base::source::Source,
    input::assembly::Files,
    input::client::LayeredClient,
    input::code::{module::Module, source_file::SourceFile},
    input::config_source::is_application_file,
    input::evidence::without_comments,
    input::layout::{is_source_tree, is_test_code},
};

/// The source files that may add settings to those loaded from a properties file.
pub(crate) struct CompletingCode {
    /// The source files, each with the keys that its clients set. A key may not appear literally in the file,
    /// because a serializer can be passed as an object.
    sources: Vec<(Source, Vec<String>)>,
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
            code.assembly.gaps.iter().any(|(at, gap)| gap.kind == UNRESOLVED && at.name() == source.name())
        };
        let injects = |source: &Source| is_application_file(file.file_name()) && contains(source, "@Value(");
        let may_load =
            |source: &Source| is_unresolved(source) || contains(source, file.file_name()) || injects(source);
        let is_for_tests = is_test_code(&path, &root, files);
        let visible = module.0.iter().filter(|code| is_for_tests || !code.is_test).map(|code| &code.source);
        let sources = visible.clone().filter_map(|source| {
            let clients = code.assembly.clients.iter().filter(|client| client.file.name() == source.name());
            let (readers, others): (Vec<&LayeredClient>, Vec<&LayeredClient>) = clients.partition(|client| {
                client.is_open() || client.sources().any(|read| read.name() == file.name())
            });
            let is_unrelated = readers.is_empty() && !others.is_empty() && !may_load(source);
            let keys =
                readers.into_iter().flat_map(LayeredClient::settings).map(|setting| setting.key.clone());
            (!is_unrelated).then(|| (source.clone(), keys.collect()))
        });
        visible.clone().any(may_load).then(|| Self { sources: sources.collect() })
    }

    /// Returns a source file that sets `key`, or that mentions the key or its constant. Also returns whether all such
    /// files only write the key's weak default, and so confirm what a finding assumes.
    pub(crate) fn find_key_setter(&self, key: &str) -> Option<(&Source, bool)> {
        let mut names = vec![format!("\"{key}\""), key.to_ascii_uppercase().replace('.', "_")];
        names.extend((key == "sasl.jaas.config").then(|| "java.security.auth.login.config".into()));
        let setters = self.sources.iter().filter(|(source, keys)| {
            keys.iter().any(|set| set == key) || names.iter().any(|name| contains(source, name))
        });
        setters
            .map(|(source, _)| (source, writes_only_default(source, key, &names)))
            .min_by_key(|(_, confirms)| *confirms)
    }
}

/// Whether each use of `names` in a file is a call such as `put(ENABLE_AUTO_COMMIT_CONFIG, "true")`.
fn writes_only_default(source: &Source, key: &str, names: &[String]) -> bool {
    let default = match key {
        "enable.auto.commit" => "true",
        "isolation.level" => "read_uncommitted",
        _ => return false,
    };
    let text = without_comments(source.file_name(), source.bytes());
    let places = names.iter().flat_map(|name| text.match_indices(name.as_str()));
    let mut uses = places
        .map(|(at, _)| (text[..at].rsplit('\n').next().unwrap_or_default(), &text[at..]))
        .filter(|(before, _)| !before.starts_with("import "))
        .peekable();
    uses.peek().is_some()
        && uses.all(|(before, rest)| {
            let is_setter = before
                .rsplit_once('(')
                .is_some_and(|(call, _)| call.ends_with("put") || call.ends_with("setProperty"));
            let value =
                rest.split(')').next().and_then(|arguments| arguments.split_once(',')).unwrap_or_default().1;
            is_setter
                && value.trim().trim_start_matches("Boolean.").trim_matches('"').eq_ignore_ascii_case(default)
        })
}

/// The source files of a module, cached under its root.
struct ModuleSources(Vec<SourceFile>);

fn contains(source: &Source, text: &str) -> bool {
    memmem::find(source.bytes(), text.as_bytes()).is_some()
}
