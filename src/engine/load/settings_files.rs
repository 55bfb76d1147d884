//! Recognises the settings files, HOCON blocks and maps that only feed a client in code, or that nothing loads.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{inventory::Inventory, loaded::LoadedFile};
use crate::{
    analysis::{
        finding::{ClientId, FileId, Finding, Outcome},
        rows::ListedClient,
        rule::rule,
    },
    base::{
        rule_id,
        source::{file_name, slash_path},
    },
    input::{
        assembly::Files,
        client::{Client, ClientLibrary, Inference, LayeredClient},
        code::{FileReferences, is_delivery_key, main_code_contains},
        document::Host,
        layout::{MAIN_RESOURCES, build_root, module_of},
    },
    kafka::{KeyId, Role},
    model::framework::{Framework, FrameworkKey},
};

/// Text which suggests that JVM code or its framework can load a file without naming it.
const LOADERS: [&str; 13] = [
    ".load",
    "::load",
    "{ load(",
    "ConfigFactory",
    "FileReader",
    "InputStream",
    "ParameterTool",
    "ResourceBundle",
    "commons.configuration",
    "getResource",
    "micronaut",
    "microprofile",
    "springframework",
];

type CodeRow<'a> = (&'a ListedClient, &'a LayeredClient);

/// The listed clients that source code constructs, by module.
pub(crate) struct ClientsInCode<'a> {
    inventory: &'a Inventory,
    by_module: HashMap<PathBuf, Vec<CodeRow<'a>>>,
}

/// The row of a settings file or block.
struct SettingsRow<'a> {
    row: &'a ListedClient,
    part: &'a Client,
    path: &'a Path,
    module: &'a Path,
}

impl SettingsRow<'_> {
    fn delivery_keys(&self) -> impl Iterator<Item = &str> {
        let is_delivery = |key: &&str| {
            is_delivery_key(key) || key.match_indices('.').any(|(dot, _)| is_delivery_key(&key[dot + 1..]))
        };
        self.part.entries().map(|entry| entry.key).filter(is_delivery)
    }

    fn is_address_only(&self) -> bool {
        let decides_nothing = self.row.role.is_none() && self.delivery_keys().next().is_none();
        decides_nothing || self.part.entries().all(|entry| entry.key == "bootstrap.servers")
    }

    fn is_resource(&self) -> bool {
        self.path.starts_with(self.module.join(MAIN_RESOURCES))
    }
}

impl<'a> ClientsInCode<'a> {
    pub(crate) fn new(rows: &[(ClientId, &'a ListedClient)], inventory: &'a Inventory) -> Self {
        let mut by_module = HashMap::<PathBuf, Vec<_>>::new();
        for (id, row) in rows.iter().filter(|(_, row)| row.call.is_some()) {
            let part = id.client(&inventory.files);
            if let Some(client) = part.layered().filter(|client| client.inference.is_none()) {
                let module =
                    module_or_directory(&inventory.cache.path(part.source()), &inventory.cache).into();
                by_module.entry(module).or_default().push((*row, client));
            }
        }
        Self { inventory, by_module }
    }

    /// Whether the settings of `row` create no client other than the listed clients in code.
    pub(super) fn account_for(&self, id: ClientId, row: &ListedClient) -> bool {
        let file = &self.inventory.files[id.file];
        let files = &self.inventory.cache;
        let has_gaps = file.unread_clients.get().is_some_and(|gaps| !gaps.is_empty());
        if self.by_module.is_empty() || has_gaps || file.task.applied.role.is_some() {
            return false;
        }

        let part = file.part(id);
        if let Some(declared) = part.declared() {
            return self.by_module.values().flatten().any(|(other, client)| {
                other.role == row.role && declared.sources().all(|file| client.loads(file.name()))
            });
        }

        let path = files.path(part.source());
        if row.call.is_some() {
            return part
                .layered()
                .is_some_and(|map| self.may_receive_map(map, module_or_directory(&path, files)));
        }

        let settings = SettingsRow { row, part, path: &path, module: module_or_directory(&path, files) };
        match (part.host(), part.layered()) {
            (Some(Host::Hocon), Some(block)) => block.inference.is_some() && self.may_read_block(&settings),
            (None, None) => self.account_for_file(&settings),
            (kind, Some(client)) => {
                let is_plain = kind.is_none() && client.is_plain();
                let is_whole_file = client.name.is_none()
                    && path.extension().is_some_and(|extension| extension == "properties");
                let is_of_other_library = is_whole_file && client.library != ClientLibrary::Java;
                (is_plain || is_of_other_library) && self.account_for_file(&settings)
            }
            _ => false,
        }
    }

    /// Whether `map` reaches no known client, and its module has a client of its kind with nothing but unknown settings.
    fn may_receive_map(&self, map: &LayeredClient, module: &Path) -> bool {
        let is_receiver = |(_, client): &CodeRow<'_>| {
            (client.role, client.library.family()) == (map.role, map.library.family())
                && client.is_open()
                && client.settings().all(|setting| !is_delivery_key(&setting.key))
        };
        map.inference == Some(Inference::CustomMap)
            && self.by_module.get(module).into_iter().flatten().any(is_receiver)
    }

    /// Whether the code of a listed client is known to load the file of `row`.
    pub(crate) fn load(&self, row: &ListedClient) -> bool {
        self.by_module.values().flatten().any(|(_, client)| client.loads(&row.path))
    }

    /// Returns the clients of a module that are of the kind which the settings describe.
    fn peers(&self, module: &Path, settings: &SettingsRow<'_>) -> Vec<CodeRow<'a>> {
        let kind = (settings.row.role, &settings.row.inner);
        let suits_all = settings.is_address_only();
        let in_module = self.by_module.get(module).into_iter().flatten().copied();
        in_module.filter(|(row, _)| suits_all || (row.role, &row.inner) == kind).collect()
    }

    /// Whether a listed client may read a HOCON block, so that the block is not a client of its own.
    ///
    /// The block must be on the class path and must not decide any guarantee. The client must be in the same build
    /// and have settings that could not be read.
    fn may_read_block(&self, block: &SettingsRow<'_>) -> bool {
        let files = &self.inventory.cache;
        let build = build_root(block.module, files).unwrap_or(block.module);
        let modules = self.by_module.keys().filter(|module| module.starts_with(build));
        block.is_resource()
            && block.delivery_keys().next().is_none()
            && modules.flat_map(|module| self.peers(module, block)).any(|(_, client)| client.is_open())
            && !self.may_have_unlisted_client(block)
    }

    /// Whether the module of `settings` may have a client that was not found. This is the case if its code mentions
    /// the role of the settings, such as `Producer`, but no listed client of the module has that role.
    fn may_have_unlisted_client(&self, settings: &SettingsRow<'_>) -> bool {
        let word = if settings.row.role == Some(Role::Producer) { "Producer" } else { "Consumer" };
        self.by_module
            .get(settings.module)
            .into_iter()
            .flatten()
            .all(|(row, _)| row.role != settings.row.role)
            && main_code_contains(settings.module, &[word], &self.inventory.cache)
    }

    fn account_for_file(&self, file: &SettingsRow<'_>) -> bool {
        let files = &self.inventory.cache;
        if !file.is_resource() && !self.by_module.keys().any(|module| module.starts_with(file.module)) {
            return false;
        }

        // If modules name the file, each of them needs a client that may receive it.
        let references = FileReferences::around(file.module, files);
        let mut loaders: Vec<&Path> =
            references.to(file.path).map(|reference| module_or_directory(&reference.from, files)).collect();
        if self.load(file.row) || is_named_in_configuration(file, files) {
            loaders.push(file.module);
        }
        loaders.retain(|module| !has_own_copy(module, file.path, files));
        if !loaders.is_empty() {
            return loaders.iter().all(|module| self.is_fed_by(module, file));
        }

        // Otherwise the file is accounted for only if no code can load it.
        let stem = format!("\"{}\"", file.path.file_stem().unwrap_or_default().display());
        file.is_resource()
            && !self.peers(file.module, file).is_empty()
            && !main_code_contains(file.module, &LOADERS, files)
            && !main_code_contains(file.module, &[&stem, file_name(file.path)], files)
    }

    /// Whether a module that names a file has a client that may receive it.
    fn is_fed_by(&self, module: &Path, file: &SettingsRow<'_>) -> bool {
        let may_receive = |client: &LayeredClient| {
            file.row.role.is_none()
                || client.is_open()
                || client.sources().any(|source| source.name() == file.row.path)
        };
        module.starts_with(file.module)
            && self.peers(module, file).into_iter().any(|(_, client)| may_receive(client))
    }
}

/// Returns, for each finding, whether the findings of the clients in code supersede it.
///
/// A finding is superseded if it treats a settings file as a whole client, although code loads the file and adds
/// settings. The findings of the clients in code then describe the real settings. So is one that calls a line ignored
/// which another of those clients reads.
pub(crate) fn superseded_findings(findings: &[(ClientId, &Finding)], inventory: &Inventory) -> Vec<bool> {
    let files = &inventory.files;
    let dependents = inventory.dependents();
    let mut in_code = HashMap::<_, Vec<&Finding>>::new();
    for (id, finding) in findings.iter().filter(|(id, finding)| id.file != finding.file) {
        if client_in_code(id.client(files)).is_some() {
            in_code.entry((finding.file, finding.rule, finding.span())).or_default().push(finding);
        }
    }

    let failures = findings.iter().filter(|(_, finding)| finding.outcome == Outcome::RefusesToStart);
    let failing: HashSet<FileId> = failures.map(|(id, _)| id.file).collect();

    let mut is_private = HashMap::new();
    let is_superseded = |(id, finding): &(ClientId, &Finding)| {
        // A pipeline says which clients its window is for, and the others have no such finding.
        if [rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT, rule_id::PAUSE_REACHES_CLIENT_LIMIT]
            .contains(&finding.rule)
        {
            return false;
        }
        if is_read_by_other_client(*id, finding, files, &dependents) {
            return true;
        }

        let file = &files[id.file];
        let applied = &file.task.applied;
        let is_fragment = file.parsed.parts().is_empty() && applied.role.is_none() && !applied.complete;
        if !is_fragment {
            return false;
        }
        let Some(readers) = dependents.get(&id.file) else { return false };

        // The file's settings may be valid by themselves, although the client that loads them fails to start.
        let may_be_moot = finding.outcome == Outcome::WeakerGuarantee
            && readers.iter().any(|reader| failing.contains(reader));
        if !may_be_moot && let Some(others) = in_code.get(&(finding.file, finding.rule, finding.span())) {
            // Equal findings are merged later, which keeps the better help and fix.
            return others.iter().all(|other| other.message != finding.message)
                && others
                    .iter()
                    .any(|other| other.severity >= finding.severity && other.roles == finding.roles);
        }

        matches!(finding.outcome, Outcome::WeakerGuarantee | Outcome::RefusesToStart | Outcome::FailsLater)
            && rule(finding.rule).is_some_and(|rule| rule.category != "syntax")
            && finding.roles.iter().all(|role| {
                *is_private
                    .entry((id.file, *role))
                    .or_insert_with(|| has_only_known_uses(file, *role, inventory))
            })
    };
    findings.iter().map(is_superseded).collect()
}

/// Whether a finding says that a key is for another kind of client, although such a client gets the same file.
fn is_read_by_other_client(
    client: ClientId,
    finding: &Finding,
    files: &[LoadedFile],
    dependents: &HashMap<FileId, Vec<FileId>>,
) -> bool {
    const RULES: [&str; 3] =
        [rule_id::KEY_OF_OTHER_CLIENT, rule_id::STREAMS_KEY_IN_CLIENT, rule_id::TOPIC_KEY_IN_CLIENT];
    if !RULES.contains(&finding.rule) {
        return false;
    }
    let Some(key) = finding.keys.first() else { return false };
    let file = &files[finding.file];
    if file.task.applied.role.is_some() || file.task.applied.complete {
        return false;
    }

    // Streams code that was not followed may get the file. The file's own finding is then an info that says so.
    if client.file != finding.file && file.task.applied.build.uses_streams && is_key_of(Role::Streams, key) {
        return true;
    }

    let readers = dependents.get(&finding.file).into_iter().flatten();
    let mut in_code = readers.flat_map(|reader| files[*reader].parts()).filter_map(client_in_code);
    in_code.any(|other| {
        other.loads(file.parsed.source().name()) && other.role.is_some_and(|role| is_key_of(role, key))
    })
}

/// Whether a client with `role` reads a key. Streams passes the keys of plain clients on.
fn is_key_of(role: Role, name: &str) -> bool {
    if role == Role::Streams {
        return KeyId::named(name).is_some()
            || FrameworkKey::all().any(|key| key.framework == Framework::Streams && key.name == name);
    }
    KeyId::named(name).zip(role.client()).is_some_and(|(key, client)| key.is_known_to(client))
}

/// Returns the client that a part describes, if production code constructs it.
fn client_in_code(part: &Client) -> Option<&LayeredClient> {
    part.layered().filter(|client| client.is_in_main_code())
}

/// Whether every use of a settings file is known. At least one client with `role` must load the file, and the
/// settings of all such clients in the module must be known. No other code may be able to load the file.
fn has_only_known_uses(file: &LoadedFile, role: Role, inventory: &Inventory) -> bool {
    let files = &inventory.cache;
    let source = file.parsed.source();
    let path = files.path(source);
    let module = module_or_directory(&path, files);
    let clients = inventory.files.iter().flat_map(LoadedFile::parts).filter_map(client_in_code);
    let clients: Vec<_> = clients.filter(|client| files.path(&client.file).starts_with(module)).collect();

    let loaders = || clients.iter().filter(|client| client.loads(source.name()));
    if !loaders().any(|client| client.role == Some(role)) {
        return false;
    }

    let mut with_role = clients.iter().filter(|client| client.role == Some(role));
    if with_role.any(|client| client.is_open() || client.inference.is_some()) {
        return false;
    }

    let is_followed =
        |from: &Path| loaders().flat_map(|client| client.sources()).any(|code| files.path(code) == from);
    FileReferences::around(module, files)
        .to(&path)
        .map(|reference| &reference.from)
        .all(|from| is_followed(from) || has_own_copy(module_or_directory(from, files), &path, files))
}

/// Returns the module of a file. Outside any module, returns the file's directory.
fn module_or_directory<'p>(path: &'p Path, files: &Files) -> &'p Path {
    let directory = path.parent().unwrap_or(path);
    module_of(directory, files).unwrap_or(directory)
}

/// Whether `module` has its own file with the same name as `path`, and would load that file instead.
fn has_own_copy(module: &Path, path: &Path, files: &Files) -> bool {
    let copies =
        [module.to_owned(), module.join(MAIN_RESOURCES)].map(|directory| directory.join(file_name(path)));
    copies.iter().all(|copy| copy != path) && copies.iter().any(|copy| files.file_system().is_file(copy))
}

/// Whether an application configuration in the same directory, such as `config.yaml`, mentions the path of `file`.
fn is_named_in_configuration(file: &SettingsRow<'_>, files: &Files) -> bool {
    let relative = slash_path(file.path.strip_prefix(file.module).unwrap_or(file.path));
    let siblings = ["config.json", "config.toml", "config.yaml", "config.yml"]
        .map(|name| file.path.with_file_name(name));
    let mut siblings = siblings.iter().filter(|path| *path != file.path && files.file_system().is_file(path));
    siblings.any(|path| files.scan(path).is_ok_and(|source| source.contains_any(&[&relative])))
}
