//! Finds the names that a chart, a template or a Terraform module takes from a file of values.

use std::{collections::HashSet, path::Path};

use super::{
    comments::without_comments,
    names::{guarantee_key, words},
};
use crate::base::{
    source::{Source, Span, file_name},
    vfs::FileSystem,
};

/// The delimiters of an expression in the templates of Go, Jinja and ERB.
const EXPRESSIONS: [(&str, &str); 2] = [("{{", "}}"), ("<%", "%>")];
/// The endings of the files that Terraform takes variables from.
const TERRAFORM_INPUTS: [&str; 4] = [".hcl", ".tf", ".tfvars", ".tfvars.json"];
/// The endings of the files that can give values to a template. Terraform does so through its providers.
const TEMPLATE_INPUTS: [&str; 6] = [".gotmpl", ".json", ".tf", ".tfvars", ".yaml", ".yml"];

/// The names of the values that a project's files read.
#[derive(Default)]
pub(crate) struct ValueReaders {
    in_templates: HashSet<String>,
    in_terraform: HashSet<String>,
}

impl ValueReaders {
    /// Adds the names in the expressions of a template, or the variables of a Terraform file.
    pub(crate) fn add_file(&mut self, source: &Source) {
        let is_terraform = is_terraform(Path::new(source.name()));
        if !is_terraform && !source.contains_any(&EXPRESSIONS.map(|(open, _)| open)) {
            return;
        }
        let text = without_comments(source.file_name(), source.bytes());

        if is_terraform {
            self.in_terraform.extend(words(&text).filter(|word| word.starts_with("var.")).map(last_name));
        }
        for (open, close) in EXPRESSIONS {
            let expressions = text.split(open).skip(1).filter_map(|rest| rest.split(close).next());
            self.in_templates.extend(expressions.flat_map(words).map(last_name));
        }
    }

    /// Adds the names in a chart's own values. Its templates may read those as part of a map, without naming them.
    pub(crate) fn add_chart_values(&mut self, source: &Source) {
        let text = without_comments(source.file_name(), source.bytes());
        self.in_templates.extend(words(&text).map(last_name));
    }

    /// Whether a reader may get `file`, and reads the name of the weak value at `span`.
    pub(crate) fn may_read(&self, file: &Source, span: Span) -> bool {
        // The search finds `read_uncommitted` under any key, and then marks the value.
        let marked = file.text(span);
        let line = file.text(file.whole_line(span.start));
        let is_key = guarantee_key(&marked).is_some();
        let name = last_name(if is_key { &marked } else { words(&line).next().unwrap_or(&marked) });

        let is_one_of = |endings: &[&str]| endings.iter().any(|ending| file.file_name().ends_with(ending));
        (is_one_of(&TEMPLATE_INPUTS) && self.in_templates.contains(&name))
            || (is_one_of(&TERRAFORM_INPUTS) && self.in_terraform.contains(&name))
    }
}

/// Returns the files of the Terraform module in a directory.
pub(crate) fn terraform_files(directory: &Path, files: &dyn FileSystem) -> Vec<Source> {
    let paths = files.list(directory).unwrap_or_default().into_iter().map(|entry| entry.path);
    let module_paths = paths.filter(|path| is_terraform(path));

    module_paths.filter_map(|path| Some(Source::new(file_name(&path), files.read(&path).ok()?))).collect()
}

/// Whether a Terraform file has a `module` block, through which its variables may reach another module.
pub(crate) fn calls_module(source: &Source) -> bool {
    let text = without_comments(source.file_name(), source.bytes());
    text.lines().any(|line| line.split_whitespace().next() == Some("module"))
}

fn is_terraform(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "tf")
}

/// Returns a name without the path to it: `acks` for `.Values.kafka.acks`. A key such as `isolation.level` stays whole.
fn last_name(path: &str) -> String {
    let mut endings = path.rmatch_indices('.').map(|(dot, _)| &path[dot + 1..]).chain([path]).peekable();
    let last_segment = endings.peek().copied().unwrap_or(path);

    endings.find(|ending| guarantee_key(ending).is_some()).unwrap_or(last_segment).to_owned()
}
