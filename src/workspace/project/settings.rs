//! Resolves the project settings that apply to a file, and records where each was set.

use std::{collections::BTreeMap, fmt, path::Path, sync::Arc};

use super::{
    config::FailOn,
    layers::{Layer, Project},
    pipeline::Pipeline,
    spanned::Spanned,
};
use crate::{analysis::finding::Severity, base::source::normalize_path, kafka::Role};

/// The resolved ackward settings for one file.
///
/// They combine the defaults, each file in the `extends` chain, and the pipelines and overrides that match
/// the file. Every value records its source, so that `--show-settings` can explain it.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The unparsed kafka-clients release, such as `auto`, `3.9.1` or `3.0.0..4.4.0`.
    pub client: Sourced<String>,
    /// Whether a flag, an override or a pipeline sets `client`. The release of a build or an image then does not count.
    pub(crate) is_client_exact: bool,
    /// If `client-from` gave the release, the `client` that it replaces.
    pub(crate) replaced_client: Option<Sourced<String>>,
    /// The file's role, or `None` to detect it from the content.
    pub role: Sourced<Option<Role>>,
    /// Whether the file is its client's complete configuration.
    pub complete: Sourced<bool>,
    /// The lowest severity that causes exit status 1.
    pub fail_on: Sourced<FailOn>,
    /// Whether preview rules are enabled.
    pub preview: Sourced<bool>,
    /// The rules to run instead of the default ones, if specified.
    pub select: Option<Vec<Sourced<String>>>,
    /// Further rules to enable or disable, applied in order.
    pub steps: Vec<RuleToggle>,
    /// Severity overrides, keyed by rule id or group.
    pub severity: BTreeMap<String, Sourced<Severity>>,
    /// The names of the pipelines that the file belongs to.
    pub pipelines: Vec<Sourced<String>>,
}

/// An instruction to enable or disable a rule.
#[derive(Clone, Debug)]
pub struct RuleToggle {
    /// A rule id, a group, or `all`.
    pub rule: Sourced<String>,
    /// Whether the rule is enabled rather than disabled.
    pub applies: bool,
}

/// A setting's value, together with its source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sourced<T> {
    /// The value.
    pub value: T,
    /// The source of the value.
    pub by: SettingSource,
}

/// The source of an ackward setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SettingSource {
    /// The built-in default.
    Default,
    /// A command-line flag.
    Flag(&'static str),
    /// A line of a configuration file.
    Line(Arc<str>, usize),
}

impl<T> Sourced<T> {
    /// Marks a value as the built-in default.
    pub const fn default(value: T) -> Self {
        Self { value, by: SettingSource::Default }
    }

    /// Marks a value as set by a command-line flag.
    pub const fn flag(value: T, flag: &'static str) -> Self {
        Self { value, by: SettingSource::Flag(flag) }
    }

    /// Transforms the value, keeping its source.
    pub fn map<U>(self, value: impl FnOnce(T) -> U) -> Sourced<U> {
        Sourced { value: value(self.value), by: self.by }
    }

    pub(super) fn from_layer<U>(value: T, at: &Spanned<U>, layer: &Layer) -> Self {
        Self { value, by: SettingSource::Line(Arc::clone(&layer.shown), layer.line(at)) }
    }
}

impl fmt::Display for SettingSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Default => f.write_str("default"),
            Self::Flag(flag) => f.write_str(flag),
            Self::Line(path, line) => write!(f, "{path}:{line}"),
        }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            client: Sourced::default("auto".into()),
            is_client_exact: false,
            replaced_client: None,
            role: Sourced::default(None),
            complete: Sourced::default(false),
            fail_on: Sourced::default(FailOn::default()),
            preview: Sourced::default(false),
            select: None,
            steps: Vec::new(),
            severity: BTreeMap::new(),
            pipelines: Vec::new(),
        }
    }
}

impl Project {
    /// Resolves the settings for a file. Extended configurations are applied first, and overrides last within
    /// each configuration. Later values take precedence.
    pub fn settings(&self, file: &Path) -> Settings {
        let file = normalize_path(self.here.join(file));
        let mut settings = self.settings_with_release(Some(&file));
        for layer in self.layers.iter().rev() {
            settings.apply_layer(layer);
            for pipeline in layer.pipelines_with(&file) {
                settings.apply_pipeline(pipeline, pipeline.value.id.is_none(), &file, layer);
            }

            for block in layer.overrides_for(&file, &self.here) {
                let overrides = &layer.config.overrides[block].value;
                override_if_set(&mut settings.role, overrides.role.as_ref(), layer, |role| role.role());
                override_if_set(&mut settings.complete, overrides.complete.as_ref(), layer, |complete| {
                    *complete
                });
                override_if_set(&mut settings.fail_on, overrides.fail_on.as_ref(), layer, |fail_on| *fail_on);
                settings.toggle_rules(&overrides.select, true, layer);
                settings.toggle_rules(&overrides.ignore, false, layer);
                settings.apply_severities(&overrides.severity, layer);
            }
        }

        self.protect_inherited_requirements(&file, &mut settings);
        settings
    }

    /// Returns the settings of a file that no override or pipeline names.
    pub(crate) fn general_settings(&self) -> Settings {
        let mut settings = self.settings_with_release(None);
        for layer in self.layers.iter().rev() {
            settings.apply_layer(layer);
        }
        settings
    }

    /// Returns the `exclude` glob that matches `file`, unless an enclosing project has requirements for the file.
    pub fn excluded(&self, file: &Path) -> Option<Sourced<String>> {
        let (layer, glob) = self.exclusion(file)?;
        if self.requiring_ancestor(file).is_some() {
            return None;
        }
        Some(Sourced::from_layer(glob.value.clone(), glob, layer))
    }
}

impl Settings {
    /// Takes the release from a service's own file. `None` restores `client`.
    pub(crate) fn set_service_release(&mut self, release: Option<Sourced<String>>) {
        if let Some(client) = self.replaced_client.take() {
            self.client = client;
        }
        self.replaced_client = release.map(|release| std::mem::replace(&mut self.client, release));
    }

    /// Whether a pipeline gives the file its role, rather than a flag or an override.
    pub(crate) fn has_role_from_pipeline(&self) -> bool {
        self.pipelines.iter().any(|pipeline| pipeline.by == self.role.by)
    }

    fn apply_layer(&mut self, layer: &Layer) {
        let config = &layer.config;
        override_if_set(&mut self.complete, config.complete.as_ref(), layer, |complete| *complete);
        override_if_set(&mut self.fail_on, config.fail_on.as_ref(), layer, |fail_on| *fail_on);
        override_if_set(&mut self.preview, config.preview.as_ref(), layer, |preview| *preview);

        // A stored file that has this key does not inherit `select`, and must not lose rules in silence.
        if config.preset.is_some() {
            self.select = None;
        }
        if let Some(select) = &config.select {
            self.select = Some(
                select.iter().map(|rule| Sourced::from_layer(rule.value.clone(), rule, layer)).collect(),
            );
        }

        self.toggle_rules(&config.ignore, false, layer);
        self.apply_severities(&config.severity, layer);
    }

    /// Applies a pipeline's name and role if `file` is a member. The role is skipped if the pipeline
    /// lists the file under several roles.
    fn apply_pipeline(&mut self, pipeline: &Spanned<Pipeline>, sets_role: bool, file: &Path, layer: &Layer) {
        let is_file = |path: &Path| normalize_path(layer.folder.join(path)) == file;
        let mut roles: Vec<Role> =
            pipeline.value.members().filter(|(_, path)| is_file(path)).map(|(role, _)| role).collect();
        roles.extend(pipeline.value.broker.iter().filter(|path| is_file(path)).map(|_| Role::Broker));
        let [first, others @ ..] = roles.as_slice() else { return };
        let sourced = |pipeline| Sourced::from_layer(pipeline, pipeline, layer);
        self.pipelines.push(sourced(pipeline).map(|pipeline| pipeline.value.name.clone()));
        if sets_role && others.iter().all(|role| role == first) {
            self.role = sourced(pipeline).map(|_| Some(*first));
        }
    }

    fn toggle_rules(&mut self, rules: &[Spanned<String>], applies: bool, layer: &Layer) {
        self.steps.extend(
            rules.iter().map(|rule| RuleToggle {
                rule: Sourced::from_layer(rule.value.clone(), rule, layer),
                applies,
            }),
        );
    }

    fn apply_severities(&mut self, severities: &BTreeMap<Spanned<String>, Severity>, layer: &Layer) {
        for (rule, level) in severities {
            self.severity.insert(rule.value.clone(), Sourced::from_layer(*level, rule, layer));
        }
    }
}

fn override_if_set<T, U>(
    setting: &mut Sourced<T>,
    configured: Option<&Spanned<U>>,
    layer: &Layer,
    value: impl Fn(&U) -> T,
) {
    if let Some(configured) = configured {
        *setting = Sourced::from_layer(value(&configured.value), configured, layer);
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::workspace::project::Projects;

    fn settings(files: &[(&str, &str)], file: &str) -> Settings {
        project(files, file).settings(Path::new(file))
    }

    fn project(files: &[(&str, &str)], file: &str) -> Arc<Project> {
        let directory = tempfile::tempdir().unwrap();
        fs::create_dir(directory.path().join(".git")).unwrap();
        for (path, text) in files {
            fs::write(directory.path().join(path), text).unwrap();
        }
        let projects = Projects::new(directory.path(), None, false).unwrap();
        projects.of(Path::new(file)).unwrap()
    }

    #[test]
    fn later_overrides_win_and_record_their_line() {
        let text = "client = \"3.9.1\"\ncomplete = true\n[[override]]\npaths = [\"legacy/**\"]\n\
            client = \"2.8.2\"\nrole = \"consumer\"\n\
                    [[override]]\npaths = [\"*.properties\"]\nfail-on = \"error\"\n\
                    ignore = [\"duplicate-key\"]\n[[override]]\npaths = [\"old.properties\"]\n\
                    client = \"2.0.0\"\n";
        let files = [("ackward.toml", text)];
        let found = settings(&files, "legacy/old.properties");
        assert_eq!(
            (found.client.value.as_str(), found.client.by.to_string().as_str()),
            ("2.0.0", "ackward.toml:13")
        );
        assert_eq!(
            (found.role.value, found.role.by.to_string().as_str()),
            (Some(Role::Consumer), "ackward.toml:6")
        );
        assert_eq!((found.fail_on.value, found.complete.value), (FailOn::Error, true));
        assert_eq!((found.steps[0].rule.value.as_str(), found.steps[0].applies), ("duplicate-key", false));
        let other = settings(&files, "x.config");
        assert_eq!(
            (other.client.value.as_str(), other.fail_on.by.to_string().as_str()),
            ("3.9.1", "default")
        );
        assert_eq!(settings(&[], "x").client.value, "auto");
    }

    #[test]
    fn pipeline_sets_the_role_and_release_of_its_files() {
        let text = "[[pipeline]]\nname = \"a\"\nclient = \"3.0.0\"\nproducer = \"p/x.properties\"\n\
            consumers = [\"y\", \"z\"]\n\
                    [[pipeline]]\nname = \"b\"\nproducer = \"z\"\nconsumer = \"z\"\n[[override]]\n\
                    paths = [\"y\"]\nrole = \"auto\"\n";
        let role = |file| settings(&[("ackward.toml", text)], file).role;
        assert_eq!(
            (role("p/x.properties").value, role("p/x.properties").by.to_string().as_str()),
            (Some(Role::Producer), "ackward.toml:1")
        );
        assert_eq!(
            (role("y").value, role("z").value, role("other").value),
            (None, Some(Role::Consumer), None)
        );
        let found = settings(&[("ackward.toml", text)], "z");
        assert_eq!(found.client.value, "3.0.0");
        assert_eq!(found.pipelines.iter().map(|name| name.value.as_str()).collect::<Vec<_>>(), ["a", "b"]);
    }

    #[test]
    fn extending_file_overrides_values_and_merges_lists() {
        let base = "client = \"3.0.0\"\nselect = [\"duplicate-key\"]\nignore = [\"inline-comment\"]\n\
            exclude = [\"x/\"]\n[severity]\ncrc-check-off = \"error\"\ngroup-id-empty = \"info\"\n\
                    [[override]]\npaths = [\"*\"]\nclient = \"2.0.0\"\n";
        let child = "extends = \"base.toml\"\nclient = \"3.9.1\"\nignore = [\"jaas-cut-off\"]\n[severity]\n\
            crc-check-off = \"info\"\n";
        let project = project(&[("base.toml", base), ("ackward.toml", child)], "x/y");
        let found = project.settings(Path::new("x/y"));
        assert_eq!(
            (found.client.value.as_str(), found.client.by.to_string().as_str()),
            ("2.0.0", "base.toml:10")
        );
        assert_eq!(found.select.unwrap()[0].by.to_string(), "base.toml:2");
        assert_eq!(
            found.steps.iter().map(|step| step.rule.value.as_str()).collect::<Vec<_>>(),
            ["inline-comment", "jaas-cut-off"]
        );
        let severities: Vec<_> =
            found.severity.iter().map(|(rule, level)| (rule.as_str(), level.by.to_string())).collect();
        assert_eq!(
            severities,
            [("crc-check-off", "ackward.toml:5".into()), ("group-id-empty", "base.toml:7".into())]
        );
        assert_eq!(project.excluded(Path::new("x/y")).unwrap().by.to_string(), "base.toml:4");
    }
}
