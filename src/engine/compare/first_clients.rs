//! Tells whether a weak value is for the first client of its owner. Such a client has no guarantee to lose.

use std::{
    cell::OnceCell,
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{base_pass::BasePass, old_files::OldFiles};
use crate::{
    base::{
        source::{Source, Span, file_name},
        vfs::FileSystem,
    },
    engine::load::coverage::WeakValue,
    input::{
        layout::{is_module_file, is_source_code},
        overlays::{MANIFEST, OWN_VALUES},
        search::{
            connections::{Connections, Container},
            is_searched,
            value_readers::{ValueReaders, calls_module, terraform_files},
        },
    },
};

/// The owners that used Kafka in the base revision.
pub(super) struct KafkaUsers<'a> {
    base: &'a BasePass,
    current_files: &'a dyn FileSystem,
    /// The files with a row or a gap, and the directories above them.
    paths: HashSet<PathBuf>,
    /// The image and the name of each container, with whether one of those containers had an address, a group or a
    /// topic, or may have imported one.
    containers: OnceCell<HashMap<String, bool>>,
    value_readers: OnceCell<ValueReaders>,
}

/// The two texts of a file that gains a weak value.
pub(super) struct ChangedText {
    path: PathBuf,
    source: Source,
    /// Empty for a new file.
    old: Connections,
    now: Connections,
    old_connection_lines: Vec<String>,
}

impl ChangedText {
    pub(super) fn new(path: PathBuf, old: Option<&Source>, now: &Source) -> Self {
        let connections = old.map_or_default(Connections::of);
        let old_connection_lines = old.map_or_default(|old| connections.lines(old));

        Self { path, source: now.clone(), old: connections, now: Connections::of(now), old_connection_lines }
    }

    /// Whether the change adds an address, a group or a topic that may be under the same prefix as the key at `span`.
    pub(super) fn gains_connection_near(&self, span: Span) -> bool {
        let key_line = self.source.text(self.source.whole_line(span.start));
        let prefix = key_line.split('.').next().unwrap_or_default();

        // An indented line does not show its prefix.
        let is_indented = |line: &str| line.starts_with([' ', '\t']);
        self.now.lines(&self.source).iter().any(|line| {
            !self.old_connection_lines.contains(line)
                && (is_indented(&key_line) || is_indented(line) || line.starts_with(prefix))
        })
    }
}

impl<'a> KafkaUsers<'a> {
    pub(super) fn new(base: &'a BasePass, files: &OldFiles<'_>, current_files: &'a dyn FileSystem) -> Self {
        let rows = &base.pass.clients;
        let gaps = base.pass.run.report.not_checked.iter().map(|gap| &gap.path);
        let names = rows.iter().map(|row| &row.path).chain(gaps);
        // The row of a build file stands for a dependency on a library, of which no use was found.
        let names = names.filter(|name| !is_module_file(file_name(Path::new(name))));
        let paths: Vec<_> = names.flat_map(|name| files.current_paths(name)).collect();
        Self {
            base,
            current_files,
            paths: paths.iter().flat_map(|path| path.ancestors()).map(Path::to_owned).collect(),
            containers: OnceCell::new(),
            value_readers: OnceCell::new(),
        }
    }

    /// Whether the owner of a value had no row, gap or address, and is new or gains an address, a group or a topic.
    pub(super) fn is_first_client(&self, value: &WeakValue, text: &ChangedText) -> bool {
        if value.scopes.iter().any(|scope| self.paths.contains(scope)) {
            return false;
        }
        if let Some(container) = text.now.container_at(value.span.start) {
            return self.is_first_in_container(container, text);
        }

        // Outside a container and a module, any client may get a variable.
        if value.is_variable && value.scopes.is_empty() && !self.base.pass.clients.is_empty() {
            return false;
        }
        if self.paths.contains(&text.path) || text.old.has_any() {
            return false;
        }
        // A file of values has no client of its own. An address in it only replaces that of an existing one.
        if value.scopes.is_empty() && !value.has_row && self.may_read(value, text) {
            return false;
        }
        text.now.has_any()
    }

    /// Whether a chart, a template or a Terraform module of the base may get a value's file, and reads its name.
    pub(super) fn may_read(&self, value: &WeakValue, text: &ChangedText) -> bool {
        self.value_readers().may_read(&text.source, value.span)
            && !self.is_in_new_terraform_module(&text.path)
    }

    /// Whether a file is in a new Terraform module that calls no other, and so keeps its variables to itself.
    fn is_in_new_terraform_module(&self, path: &Path) -> bool {
        let Some(directory) = path.parent() else { return false };
        if !terraform_files(directory, &*self.base.request.lookup.file_system).is_empty() {
            return false;
        }

        let module_files = terraform_files(directory, self.current_files);
        !module_files.is_empty() && !module_files.iter().any(calls_module)
    }

    fn is_first_in_container(&self, container: &Container, text: &ChangedText) -> bool {
        if let Some(was_connected) = container.labels().filter_map(|label| self.containers().get(label)).max()
        {
            return !was_connected && text.now.has_any_in(container.span);
        }
        // Unless the file gains a container, an existing one was only renamed.
        text.now.containers.len() > text.old.containers.len()
    }

    fn containers(&self) -> &HashMap<String, bool> {
        self.containers.get_or_init(|| {
            let mut by_label = HashMap::new();
            for (_, source) in self.settings_files() {
                if !source.contains_any(&["image", "build"]) {
                    continue;
                }
                let connections = Connections::of(&source);
                for container in &connections.containers {
                    let is_connected = connections.has_any_in(container.span) || container.imports_variables;
                    for label in container.labels() {
                        *by_label.entry(label.clone()).or_default() |= is_connected;
                    }
                }
            }
            by_label
        })
    }

    fn value_readers(&self) -> &ValueReaders {
        self.value_readers.get_or_init(|| {
            let files = &self.base.request.lookup.file_system;
            let mut readers = ValueReaders::default();
            for (path, source) in self.settings_files() {
                readers.add_file(&source);
                if file_name(&path) == OWN_VALUES && files.is_file(&path.with_file_name(MANIFEST)) {
                    readers.add_chart_values(&source);
                }
            }
            readers
        })
    }

    /// Returns the path and text of each searched file of the base that is not source code.
    fn settings_files(&self) -> impl Iterator<Item = (PathBuf, Source)> {
        let lookup = &self.base.request.lookup;
        let inputs = self.base.request.inputs.iter().filter(|input| {
            let name = file_name(Path::new(&input.shown));
            is_searched(name) && !is_source_code(name)
        });

        inputs.filter_map(|input| {
            let path = input.path(&lookup.here);
            let bytes = lookup.file_system.read(&path).ok()?;
            Some((path, Source::new(&input.shown, bytes)))
        })
    }
}
