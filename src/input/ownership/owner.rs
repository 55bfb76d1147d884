//! Decides which service a line belongs to.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, Span, file_name},
    },
    input::{
        assembly::Files,
        frameworks::application::config_repository_of,
        layout::{
            Dependencies, MAIN_SOURCES, SBT_BUILD, build_root, deployed_module, has_build_file,
            is_module_file,
        },
        reader::{linked_variables, modules_named_in_text, modules_named_in_text_or_path},
        search::{Section, mentions, squash},
    },
};

/// The starts of the names of directories that deploy other code, even if they have a build file.
const DEPLOYING: &str = "ansible cdk deploy docker helm iac infra k8s kube pulumi script terraform";
/// The first words of such names. They also start other words, as in `opsgenie`.
const DEPLOYING_WORDS: &str = "chart charts ops tool tooling tools";

/// The owner of a line that no client gets.
#[derive(PartialEq, Eq, Debug)]
pub(crate) enum Owner {
    /// The modules that the line is in or names.
    Modules(Vec<PathBuf>),
    /// An image or a served application whose code is not in the project.
    OtherService,
    /// A job or resource whose name matches no module. It may still run one.
    UnknownName,
    /// The line names no service, and is in no module.
    Unspecified,
}

impl Owner {
    /// Returns the owner of the name at `span`, which is in `section`.
    pub(crate) fn of(source: &Source, span: Span, section: &Section, files: &Files) -> Arc<Self> {
        let path = files.path(source);
        files.cached(&path.join(span.start.to_string()), || Self::find(source, span, section, &path, files))
    }

    fn find(source: &Source, span: Span, section: &Section, path: &Path, files: &Files) -> Self {
        let directory = path.parent().unwrap_or(path);
        let or =
            |modules: Vec<PathBuf>, other| if modules.is_empty() { other } else { Self::Modules(modules) };
        let linked = linked_variables(path, source.line_at(span.start), directory, files);
        if !linked.is_empty() {
            return Self::Modules(sorted_unique(linked.into_iter().map(|(_, module)| module)));
        }
        if let Some(name) = config_repository_of(path, files).as_ref().and_then(|served| served.owner(path)) {
            return or(modules_named_in_text(name, path, files), Self::OtherService);
        }
        // The variable's own name says who reads it, but not who gets this value.
        let own_name = source.text(span);
        let title = section.title.lines().map(|line| {
            line.split_once(&*own_name).map_or(line, |(start, _)| {
                start.trim_end_matches([' ', '"', ':', '=']).trim_end_matches("name")
            })
        });
        let title = title.collect::<Vec<_>>().join("\n");
        if section.has_literal_image {
            return or(modules_named_in_text(&title, path, files), Self::OtherService);
        }
        // A command names its program beside the setting, as in `java -Dacks=1 -jar orders.jar`.
        let command = title.is_empty().then(|| without_peers(&rest_of_line(span, source)));
        let mut named = modules_named_in_text_or_path(command.as_ref().unwrap_or(&title), path, files);
        if let Some(service) = enclosing_service(directory, files) {
            named.retain(|module| module.starts_with(&service) && !path.starts_with(module));
            return or(named, Self::Modules(vec![service]));
        }
        named.retain(|module| !path.starts_with(module));
        or(
            named,
            if title.contains('"') || title.contains("name") { Self::UnknownName } else { Self::Unspecified },
        )
    }

    pub(crate) fn modules(&self) -> &[PathBuf] {
        if let Self::Modules(modules) = self { modules } else { &[] }
    }
}

/// Returns the nearest module around a directory that is more than the packaging or deployment of another.
fn enclosing_service(directory: &Path, files: &Files) -> Option<PathBuf> {
    let module = deployed_module(directory, files)?;
    let Some(parent) = module.parent() else { return Some(module) };
    if files.project().root(&module).as_ref() == Some(&module) {
        return Some(module);
    }

    let has_cdk = ["cdk.json", "cdktf.json", "Pulumi.yaml"]
        .iter()
        .any(|name| files.file_system().is_file(&module.join(name)));
    if !has_cdk && files.file_system().is_directory(&module.join(MAIN_SOURCES)) {
        return Some(module);
    }

    let name = file_name(&module);
    let first_word = name.split(['-', '_', '.']).next();
    if has_cdk
        || DEPLOYING.split(' ').any(|start| name.starts_with(start))
        || DEPLOYING_WORDS.split(' ').any(|word| first_word == Some(word))
    {
        return enclosing_service(parent, files);
    }

    // Without a build file of its own, the directory belongs to the service around it.
    match enclosing_service(parent, files) {
        Some(outer) if !has_build_file(&module, files) => Some(outer),
        _ => Some(module),
    }
}

/// Whether the module `user` may run the code of `library`.
pub(crate) fn includes(user: &Path, library: &Path, files: &Files) -> bool {
    if Dependencies::transitive(user, files).may_include(library) {
        return true;
    }
    let text = |path: &Path| files.source(path).map_or_default(|source| source.whole_text().into_owned());
    // The dependencies between the modules of other build tools are not modelled, so a mention counts.
    if let Some(build) = build_root(user, files) {
        let depends =
            |project: &str| project.contains("dependsOn") && mentions(project, &squash(file_name(user)));
        return library.starts_with(build) && text(&build.join(SBT_BUILD)).split("lazy val ").any(depends);
    }
    files
        .list(user)
        .iter()
        .any(|entry| is_module_file(entry.name()) && text(&entry.path).contains(file_name(library)))
}

/// Returns the directory of the module that a file is in. Without one, all code of the project is one service.
pub(crate) fn service_of(file: &Path, files: &Files) -> PathBuf {
    let directory = file.parent().unwrap_or(file);
    deployed_module(directory, files)
        .or_else(|| files.project().root(directory))
        .unwrap_or_else(|| directory.into())
}

/// Removes the words of a command that may name a service which it does not run: a namespace, a container's
/// variables, and addresses such as `BILLING_HOST=billing`.
fn without_peers(command: &str) -> String {
    const PEERS: &str = "addr database dbname endpoint host namespace topic uri url";
    let has_namespace = command.split(' ').any(|word| matches!(word, "helm" | "kubectl" | "oc"));
    let mut words = command.split_whitespace();
    let mut kept = Vec::new();
    while let Some(word) = words.next() {
        let is_namespace_option = word == "--namespace" || (has_namespace && word == "-n");
        if is_namespace_option || matches!(word, "-e" | "--env" | "--network") {
            words.next();
        } else if word.split_once('=').is_none_or(|(name, _)| !mentions(name, PEERS)) {
            kept.push(word);
        }
    }
    kept.join(" ")
}

/// Returns the text before and after `span` on its line, up to a limit on each side.
fn rest_of_line(span: Span, source: &Source) -> String {
    const MAX_BYTES: usize = 256;
    let on_line = |byte: &&u8| **byte != b'\n';
    let (before, after) = (&source.bytes()[..span.start], &source.bytes()[span.end..]);
    let start = before.len() - before.iter().rev().take(MAX_BYTES).take_while(on_line).count();
    let end = after.iter().take(MAX_BYTES).take_while(on_line).count();
    String::from_utf8_lossy(&[&before[start..], &after[..end]].join(&b' ')).into_owned()
}
