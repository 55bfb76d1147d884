//! The results of `--render`. Readers see each result as a directory of manifests that exists only in memory.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::{
        source::{Source, Span, decode, slash_path},
        vfs::FileSystem,
    },
    input::{
        client::Client,
        document::{Because, ClientIdentity, ContainerId, Gap, NamedEnvironment},
        overlays::RenderUnit,
    },
    workspace::{
        project::Project,
        rendering::{RenderJob, Renderer},
    },
};

/// Part of the name of each directory and file that exists only in memory.
pub(super) const MARKER: &str = "‹rendered›";

/// A chart with one set of values, or an overlay, and the result of rendering it.
pub(crate) struct Render {
    pub(crate) unit: RenderUnit,
    /// The files of the chart or overlay, highest precedence first. If it was rejected before rendering, only the
    /// requested files are listed.
    pub(crate) inputs: Vec<PathBuf>,
    /// The rendered text, or the cause of the failure.
    pub(crate) output: Result<Arc<str>, String>,
    pub(crate) renderer: Arc<Renderer>,
    /// The project's original files, without any replacement by rendered output.
    pub(crate) file_system: Arc<dyn FileSystem>,
}

impl Render {
    /// Returns the path and the text of each input.
    pub(crate) fn texts(&self) -> impl Iterator<Item = (&PathBuf, String)> {
        let read = |path: &Path| Some(decode(&self.file_system.read(path).ok()?).into_owned());
        self.inputs.iter().filter_map(move |path| Some((path, read(path)?)))
    }
}

/// The output of one template, or one resource of an overlay. A failed render has a single, empty `RenderedFile`.
pub(crate) struct RenderedFile {
    pub(crate) render: Arc<Render>,
    pub(crate) source: Source,
    /// The offset of `source` in the render's text.
    pub(crate) offset: usize,
    /// The template, or the file that declares the resource.
    pub(crate) origin: Option<PathBuf>,
    /// The kind and the name of its first resource, without what an environment adds to the name.
    pub(crate) resource: Option<(String, String)>,
    /// The name of that resource in this environment.
    pub(super) deployed_name: String,
    /// The chart, or the kustomization of the base that declares the resource.
    pub(crate) base: PathBuf,
    /// The directories of the bases that only add other workloads to the same overlay.
    pub(crate) unrelated: Vec<PathBuf>,
    pub(crate) environment: Arc<NamedEnvironment>,
}

impl RenderedFile {
    pub(crate) fn manifest(&self) -> &Path {
        &self.render.unit.manifest
    }

    /// Returns the place in the project that decides the value at `value`. This renders again.
    pub(crate) fn deciding_line(&self, value: Span) -> Option<(PathBuf, Span)> {
        let Render { unit, inputs, output, renderer, file_system } = &*self.render;
        let job = RenderJob { unit, inputs };
        let range = self.offset + value.start..self.offset + value.end;
        let line = renderer.deciding_line(&**file_system, job, output.as_ref().ok()?, range)?;
        Some((line.path, Span::new(line.range.start, line.range.end)))
    }

    /// Assigns a client to this file's environment, and removes this file's path from the client's identity.
    pub(crate) fn adopt(&self, identity: &mut ClientIdentity, part: &Client, project: &Project) {
        let name = &self.environment.name;
        let has_workload = part.layered().is_some_and(|client| client.deployment.workload.is_some());
        identity.environments = vec![match part.profile() {
            Some(profile) if !has_workload => format!("{name} (profile {profile})"),
            _ => name.clone(),
        }];
        identity.rendered = Some(Arc::clone(&self.environment));

        let runs_module = identity.container.is_some();
        identity.container = Some(self.container_id(identity.container.as_ref()));
        let common_name = self.resource.as_ref().map_or("manifest", |(_, name)| name);
        let stem = self.source.file_name().trim_end_matches(".yaml");
        identity.name = identity.name.take().map(|name| name.replace(stem, common_name));
        if runs_module {
            return;
        }

        // Name the service after the project's files or the resource, instead of the rendered file.
        let relative = |path: &Path| {
            let mut roots = [&project.top, &project.here].into_iter().filter(|root| root.parent().is_some());
            let below = slash_path(roots.find_map(|root| path.strip_prefix(root).ok()).unwrap_or(path));
            if below.is_empty() { ".".into() } else { below }
        };

        let mut paths = self.origin.iter().chain([&self.base, &self.render.unit.manifest]);
        if let Some(declared) = paths.find_map(|path| project.service_name(path))
            && !project.renames_required_service(self.manifest(), declared, || Some(common_name.into()))
        {
            identity.service = declared.into();
            identity.location = String::new();
            identity.is_service_named = true;
        } else if !identity.location.is_empty() {
            identity.location = relative(self.base.parent().unwrap_or(&self.base));
            if !identity.is_service_named && self.resource.is_none() {
                identity.service = relative(self.origin.as_ref().unwrap_or(&self.base));
            } else if !identity.is_service_named || identity.service == self.deployed_name {
                identity.is_service_named = true;
                identity.service = common_name.into();
            }
        }
    }

    /// Names the file in a message, as in `the rendered Deployment orders`.
    pub(crate) fn title(&self) -> String {
        let resource = self.resource.as_ref().map(|(kind, name)| format!("{kind} {name}"));
        format!("the rendered {}", resource.as_deref().unwrap_or("manifest"))
    }

    /// Identifies the environment, or a container in it, across revisions.
    pub(crate) fn container_id(&self, container: Option<&ContainerId>) -> ContainerId {
        let workload = container.map_or_default(|id| format!("{}, ", id.environment));
        ContainerId {
            environment: format!("{workload}environment {}", self.environment.name),
            name: container.and_then(|id| id.name.clone()),
            manifest: self.environment.id.clone(),
        }
    }
}

/// The rendered files of a pass. Empty without `--render`.
#[derive(Default)]
pub(crate) struct Renders {
    /// Whether `--render` was passed, even if there is nothing to render.
    pub(crate) is_enabled: bool,
    /// The files by name.
    pub(crate) files: BTreeMap<String, RenderedFile>,
    /// The units that a requested file belongs to.
    pub(crate) requested: BTreeSet<RenderUnit>,
    /// The project's files that the rendered ones stand for.
    pub(crate) replaced: BTreeSet<PathBuf>,
    /// Whether rows get the deciding line of each missing guarantee.
    pub(crate) finds_deciding_lines: bool,
    pub(crate) finds_lines_of_yes: bool,
}

impl Renders {
    pub(crate) fn file(&self, source: &Source) -> Option<&RenderedFile> {
        self.files.get(source.name())
    }

    /// Returns the file that a client is listed under, or that has the container in which its code runs.
    pub(crate) fn of_client(&self, part: &Client) -> Option<&RenderedFile> {
        self.file(part.source())
            .or_else(|| self.files.get(&part.layered()?.deployment.container.as_ref()?.manifest))
    }

    /// Returns the files that were rendered from `directory` and are visible to the file named `reader`.
    ///
    /// If `reader` is itself rendered, the files of its own chart or base are omitted. If another chart or base has
    /// an environment with the same name as the reader's, only that environment is used. For example, a reader in
    /// `prod` sees another chart's `prod`, but not its `dev`.
    pub(crate) fn rendered_from(&self, directory: &Path, reader: &str) -> Vec<Source> {
        let reader = self.files.get(reader);
        let is_from = |file: &&RenderedFile| {
            file.origin
                .iter()
                .chain([&file.render.unit.manifest])
                .any(|path| path.parent() == Some(directory))
                && reader.is_none_or(|reader| {
                    let name = &reader.environment.name;
                    let other = &file.environment;
                    reader.base != file.base && (other.name == *name || !other.alternatives.contains(name))
                })
        };
        self.files.values().filter(is_from).map(|file| file.source.clone()).collect()
    }

    /// Rewrites the references to rendered files and their lines in a text about `client`, and removes the
    /// advice to pass `--render`.
    pub(crate) fn reword(&self, text: &str, client: &Client) -> String {
        let mut text = text.replace(Gap::RENDER_HINT, "it was not rendered").replace(" without --render", "");
        if let Some(worker) = client.worker().and_then(|worker| self.file(worker.source())) {
            text = text.replace(Because::WorkerFile.text(), &worker.title());
        }

        if text.contains(MARKER) {
            let paths = self.files.values().map(|file| (file.source.name(), Some(file)));
            let mut names: Vec<_> =
                paths.chain(self.files.values().map(|file| (file.source.file_name(), None))).collect();
            names.retain(|(name, _)| text.contains(name));
            names.sort_by_key(|(name, _)| std::cmp::Reverse(name.len()));
            for (name, file) in names {
                let title = file.map_or_else(|| "the rendered manifest".into(), RenderedFile::title);
                text = replace_numbered(&text, &format!("{name}:"), &title).replace(name, &title);
            }
        }

        let has_text = self.file(client.source()).is_some_and(|file| file.render.output.is_ok());
        if has_text { replace_numbered(&text, "line ", "a rendered line") } else { text }
    }
}

/// Replaces each occurrence of `prefix` and the number after it with `replacement`. An occurrence without a number is
/// left unchanged.
fn replace_numbered(text: &str, prefix: &str, replacement: &str) -> String {
    let mut parts = text.split(prefix);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |done, part| {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        done + if rest.len() < part.len() { replacement } else { prefix } + rest
    })
}

/// Omits the rendered text, which may contain secrets.
impl fmt::Debug for Renders {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.files.keys()).finish()
    }
}
