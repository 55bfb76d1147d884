//! Decides which signs the listed clients account for.

mod libraries;

use std::{
    cell::{OnceCell, RefCell},
    collections::{BTreeMap, HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{
    listed::{Listed, Roles},
    standing::{
        Standing::{self, Harmless, Mention, Override, Read, UnreadClient, Unused, WeakLiteral},
        Unaccounted,
    },
};
use crate::{
    analysis::finding::ClientId,
    base::source::{FileSpan, Span, file_name},
    engine::{
        load::{
            loaded::{LoadedFile, layered_clients},
            overrides::{LineValue, Overrides, is_timeout},
        },
        request::file_request::FileRequest,
    },
    input::{
        assembly::Files,
        client::Client,
        document::{Gap, GapKind, Host},
        frameworks::config_source::is_application_file,
        layout::{Dependencies, build_root, deployed_module, is_module_file, is_source_code},
        overlays::{charts_around, patches_in},
        ownership::{OwnedLine, Owner, includes, service_of},
        reader::{is_read_as_code, linked_variables},
        search::{Sign, Spelling, Subject, Support, guarantee_key, is_not_a_client, squash},
    },
    kafka::Role,
    model::classify::Kind,
};

/// The starts of the keys that a framework's reader handles. `%` starts a profile of Quarkus.
const FRAMEWORK_KEYS: [&str; 6] = ["%", "camel", "micronaut", "mp.", "quarkus", "spring"];

pub(super) struct Accounting<'a> {
    listed: Listed<'a>,
    files: &'a [LoadedFile],
    /// The clients of applications and of code, by their service.
    clients: BTreeMap<PathBuf, Vec<ClientId>>,
    request: &'a FileRequest,
    cache: &'a Files,
    /// The services whose code imports from a Kafka library, but no producer or consumer.
    importers: HashSet<PathBuf>,
    /// The services that have a row or an endpoint of Camel.
    with_camel: HashSet<PathBuf>,
    /// The service and the role of each unread client in code.
    unread_libraries: HashSet<(PathBuf, Option<Role>)>,
    /// The services that have production code.
    with_code: OnceCell<HashSet<PathBuf>>,
    /// The result of `finds_streams_outside_modules`.
    has_streams_outside_modules: OnceCell<bool>,
    /// The results of `has_related_client`.
    related: RefCell<HashMap<(PathBuf, Option<Role>), bool>>,
}

/// A file that is being accounted for.
struct Searched<'a> {
    file: &'a LoadedFile,
    path: PathBuf,
    /// The readers' gaps, in order.
    gaps: Vec<Gap>,
    patches: Vec<Span>,
}

impl<'a> Accounting<'a> {
    /// Returns the signs that nothing accounts for, and the files that only say how to connect.
    pub(super) fn unaccounted(
        files: &'a [LoadedFile],
        signs_by_file: BTreeMap<usize, Vec<Sign>>,
        overrides: &mut Overrides,
        request: &'a FileRequest,
        cache: &'a Files,
    ) -> (Unaccounted, Vec<usize>) {
        let mut remaining: Unaccounted = signs_by_file
            .into_iter()
            .map(|(index, pieces)| (index, pieces.into_iter().map(|piece| (piece, UnreadClient)).collect()))
            .collect();
        if remaining.iter().all(|(_, pieces)| pieces.is_empty()) {
            return (remaining, Vec::new());
        }

        let mut accounting = Self::new(files, &remaining, request, cache);
        for round in 0..=LAST_ROUND {
            accounting.run_round(round, &mut remaining, overrides);
        }

        let only_connecting = (0..files.len()).filter(|index| accounting.only_connects(&files[*index]));
        (remaining, only_connecting.collect())
    }

    /// Decides the standing of one round's signs, and removes the signs that get no gap.
    fn run_round(&mut self, round: u8, remaining: &mut Unaccounted, overrides: &mut Overrides) {
        let Self { files, cache, .. } = *self;
        let mut unread = Vec::new();
        for (index, pieces) in remaining {
            if !pieces.iter().any(|(sign, _)| round_of(sign) == round) {
                continue;
            }
            let file = &files[*index];
            let path = cache.path(file.parsed.source());
            let searched =
                Searched { file, gaps: file.parsed.gaps(), patches: patches_in(&path, cache), path };

            let mut unread_roles = Roles::new();
            for (sign, standing) in pieces.iter_mut().filter(|(sign, _)| round_of(sign) == round) {
                *standing = self.standing_of(sign, &searched, overrides);
                if *standing != UnreadClient {
                    continue;
                }
                if matches!(sign.subject, Subject::Use(_)) {
                    self.unread_libraries.insert((service_of(&searched.path, cache), sign.role));
                }
                if !matches!(sign.subject, Subject::Tool(tool) if tool.is_shipper()) {
                    unread_roles.insert(sign.role);
                }
            }

            pieces.retain(|(_, standing)| standing.has_gap());
            if unread_roles.is_empty() {
                continue;
            }

            // The values files of one chart describe the same clients.
            if round == ADDRESSES_ROUND
                && let Some(chart) = charts_around(&searched.path, cache).next()
            {
                self.listed.services.insert(chart.to_owned(), Roles::from([None]));
            }
            unread.push((searched.path, unread_roles));
        }

        // The unread clients of this round account for the weaker signs of later rounds.
        for (path, roles) in unread {
            self.listed.add_roles(&path, &roles, cache);
        }
        self.related.take();
    }

    fn new(
        files: &'a [LoadedFile],
        signs_by_file: &Unaccounted,
        request: &'a FileRequest,
        cache: &'a Files,
    ) -> Self {
        let mut clients = BTreeMap::<_, Vec<_>>::new();
        for (id, client) in layered_clients(files).filter(|(_, client)| client.has_code()) {
            let service = client
                .deployment
                .module
                .clone()
                .unwrap_or_else(|| service_of(&cache.path(&client.file), cache));
            clients.entry(service).or_default().push(id);
        }

        let with_camel = services_with_camel(files, signs_by_file, cache);
        let with_signs = signs_by_file
            .iter()
            .filter(|(_, pieces)| !pieces.is_empty())
            .map(|(index, pieces)| (&files[*index], pieces));

        let mut imports = HashMap::<_, bool>::new();
        for (file, pieces) in with_signs.clone() {
            for (import, _) in pieces.iter().filter(|(sign, _)| matches!(sign.subject, Subject::Import)) {
                let service = service_of(&cache.path(file.parsed.source()), cache);
                *imports.entry(service).or_default() |= import.role.is_some();
            }
        }
        imports.retain(|_, names_client| !*names_client);

        let listed = Listed::new(files, with_signs.map(|(file, _)| file.parsed.source().name()), cache);
        Self {
            listed,
            files,
            clients,
            request,
            cache,
            importers: imports.into_keys().collect(),
            with_camel,
            unread_libraries: HashSet::new(),
            with_code: OnceCell::new(),
            has_streams_outside_modules: OnceCell::new(),
            related: RefCell::default(),
        }
    }

    fn standing_of(&self, sign: &Sign, searched: &Searched<'_>, overrides: &mut Overrides) -> Standing {
        let Searched { file, path, .. } = searched;
        let line = file.parsed.source().whole_line(sign.span.start);

        // A saved window must see each timeout, even if a gap for the whole file or patch already reports it.
        if let Subject::Setting { key, spelling, .. } = &sign.subject
            && is_timeout(key)
            && !self.is_unused_by_framework(sign, *spelling, searched)
            && (*spelling == Spelling::FrameworkVariable
                || self.listed.uses(file.parsed.source(), line).is_none())
        {
            self.record_override(sign, searched, overrides);
        }

        // No gap of a reader accounts for these subjects.
        match &sign.subject {
            Subject::Tool(_) | Subject::Override { .. } => return UnreadClient,
            Subject::Import => return Unused,
            // The reader of source code does not know what a system property reaches.
            Subject::Setting { spelling: Spelling::Property, .. }
                if is_read_as_code(file_name(path)) && !is_module_file(file_name(path)) =>
            {
                return self.record_override(sign, searched, overrides);
            }
            _ => {}
        }

        if searched.is_reported_whole()
            || searched.patches.iter().any(|patch| patch.contains(sign.span.start))
        {
            return Read;
        }

        match &sign.subject {
            Subject::Setting { spelling, .. } => self
                .read_setting(sign, *spelling, line, searched)
                .unwrap_or_else(|| self.record_override(sign, searched, overrides)),
            Subject::Address { spelling, .. } => self.address(sign, *spelling, line, searched),
            Subject::ConnectorClass | Subject::Endpoint if self.is_used(line, searched) => Read,
            Subject::ConnectorClass if file.has_clients() && file.parsed.document().has_parse_error() => Read,
            Subject::Binding | Subject::Functions => self.binding(sign, searched),
            Subject::Use(_) if searched.has_gap_in(line) => Read,
            Subject::Use(_) if sign.is_topology() => self.topology(searched),
            Subject::Use(used) if self.accounts_for_use(used, sign.role, searched) => Read,
            Subject::Dependency(name) if self.accounts_for_dependency(name, searched) => Harmless,
            _ => UnreadClient,
        }
    }

    fn is_used(&self, span: Span, searched: &Searched<'_>) -> bool {
        self.listed.uses(searched.file.parsed.source(), span) == Some(true) || searched.has_gap_in(span)
    }

    /// Returns the standing of a setting that a reader has seen.
    fn read_setting(
        &self,
        sign: &Sign,
        spelling: Spelling,
        line: Span,
        searched: &Searched<'_>,
    ) -> Option<Standing> {
        let file = searched.file;
        let source = searched.file.parsed.source();
        if self.is_used(with_list_items(line, file), searched) || self.fills_used_placeholder(line, searched)
        {
            return Some(Read);
        }
        if spelling == Spelling::Other && file.has_clients() && is_source_code(source.file_name()) {
            return Some(Read);
        }
        if spelling == Spelling::Other && self.listed.uses(source, line).is_some() {
            return Some(Unused);
        }
        // Beside prefixed clients, a bare `retries` is the application's own.
        if source.text(sign.span) == "retries"
            && file.classification.parts.iter().any(|part| part.is_prefixed)
        {
            return Some(Unused);
        }
        self.is_unused_by_framework(sign, spelling, searched).then_some(Unused)
    }

    /// Offers a setting to the clients of its owner, unless some clients are known to read its name.
    fn record_override(
        &self,
        sign: &Sign,
        Searched { file, path, .. }: &Searched<'_>,
        overrides: &mut Overrides,
    ) -> Standing {
        let Subject::Setting { key, spelling, value, .. } = &sign.subject else { return UnreadClient };
        let at = FileSpan { source: file.parsed.source().clone(), span: sign.span };
        let line = OwnedLine::of(sign, &at.source, self.cache);
        let owner = &line.owner;

        let is_framework_key = spelling.is_of_framework();
        let is_tied = is_framework_key && matches!(**owner, Owner::Modules(_));
        let change = LineValue { key, value, role: sign.role, is_tied };
        if is_framework_key || overrides.changes(&at, change.key).is_none() {
            let reached =
                self.clients.iter().filter(|(service, _)| line.reach(service, self.cache).is_reached());
            let clients = reached.flat_map(|(_, ids)| ids).copied();
            overrides.offer(clients, &at, change, is_framework_key, self.files, self.cache);
        }

        if **owner == Owner::OtherService {
            return UnreadClient;
        }
        let has_library = |module: &PathBuf| self.unread_libraries.contains(&(module.clone(), sign.role));
        match overrides.changes(&at, change.key) {
            Some(true) if overrides.is_weak_literal(&at) => WeakLiteral,
            Some(true) => Override,
            Some(false) => Harmless,
            None if owner.modules().iter().any(has_library) => Mention,
            None if !self.request.covers(path) && self.is_outside_request(owner) => Harmless,
            None => UnreadClient,
        }
    }

    /// Whether a line belongs only to modules that the run does not check.
    fn is_outside_request(&self, owner: &Owner) -> bool {
        let is_checked = |module: &PathBuf| {
            self.request.inputs.iter().any(|input| input.path(&self.request.lookup.here).starts_with(module))
        };
        matches!(owner, Owner::Modules(modules) if !modules.iter().any(is_checked))
    }

    fn address(&self, sign: &Sign, spelling: Spelling, line: Span, searched: &Searched<'_>) -> Standing {
        let source = searched.file.parsed.source();
        let section = &sign.section;
        let path = &searched.path;
        let cache = self.cache;

        if self.is_used(if section.label.is_some() { section.span } else { line }, searched) {
            return Read;
        }
        if self.is_unused_by_framework(sign, spelling, searched) {
            return Unused;
        }
        if is_source_code(source.file_name()) || self.is_of_unlisted_consumer(line, searched) {
            return UnreadClient;
        }

        let owner = Owner::of(source, sign.span, section, cache);
        // The clients of a module that was not requested are not known.
        let has_client =
            |module: &PathBuf| !self.request.covers(module) || self.has_related_client(module, None);
        if owner.modules().iter().any(has_client) {
            return Harmless;
        }

        let directory = path.parent().unwrap_or(path);
        let enclosing = if section.has_literal_image { None } else { deployed_module(directory, cache) };
        if enclosing.iter().any(has_client) {
            return Harmless;
        }

        // Outside a module, any listed service of the same build accounts for the address.
        if enclosing.is_none()
            && !section.has_literal_image
            && let Some(root) = build_root(directory, cache)
            && self.listed.services.keys().any(|service| service.starts_with(root))
        {
            return Harmless;
        }

        // Only values, variables and ConfigMaps just pass an address on.
        let is_other_resource =
            section.title.starts_with("kind:") && !section.title.starts_with("kind: ConfigMap");
        if section.is_container || is_other_resource {
            return UnreadClient;
        }

        let chart = charts_around(path, cache).next();
        if self.listed.feeds_client(source) || chart.is_some_and(|chart| self.listed.has_client(chart, None))
        {
            return Harmless;
        }

        // A chart deploys a workload, and a pipeline names its input or output.
        if *owner != Owner::Unspecified || chart.is_some() || sign.role.is_some() || self.clients.is_empty() {
            return UnreadClient;
        }
        Mention
    }

    fn binding(&self, sign: &Sign, Searched { file, path, .. }: &Searched<'_>) -> Standing {
        let source = file.parsed.source();
        let service = service_of(path, self.cache);
        if !Dependencies::transitive(&service, self.cache).has_library(&["binder-kafka", "stream-kafka"]) {
            return Unused;
        }
        // The applications that include a library are only known if its whole build was requested.
        let is_partial = build_root(path, self.cache).is_some_and(|root| !self.request.covers(root));
        if matches!(sign.subject, Subject::Functions) {
            let is_missing = !is_partial && !self.listed.has_client(&service, None);
            return if is_missing { UnreadClient } else { Read };
        }
        if sign.role.is_some() && (is_partial || self.listed.feeds_client(source)) {
            return Read;
        }
        if file.is_claimed && (self.listed.feeds_client(source) || is_application_file(source.file_name())) {
            return Read;
        }
        UnreadClient
    }

    /// Whether a file has only the connection settings of a service that has a row, or those of an admin tool.
    fn only_connects(&self, file: &LoadedFile) -> bool {
        let parsed = &file.parsed;
        if self.clients.is_empty() || file.task.input.named || !file.has_clients() {
            return false;
        }

        let mut entries = file.parts().iter().flat_map(Client::entries);
        if !file.classification.zip_clients(parsed).all(|(_, part)| part.kind == Kind::Client)
            || entries.any(|entry| guarantee_key(entry.key).is_some())
        {
            return false;
        }
        if is_not_a_client("", parsed.source().name()) {
            return true;
        }

        let path = self.cache.path(parsed.source());
        let is_workload = parsed.source().contains_any(&["image:", "apiVersion:"])
            || charts_around(&path, self.cache).next().is_some();
        let module = path.parent().and_then(|directory| deployed_module(directory, self.cache));
        !is_workload
            && !is_source_code(file_name(&path))
            && module.is_none_or(|module| {
                self.clients
                    .keys()
                    .any(|service| *service == module || includes(&module, service, self.cache))
            })
    }

    /// Whether a framework's reader has seen a property or variable, and found that no client gets it.
    fn is_unused_by_framework(&self, sign: &Sign, spelling: Spelling, searched: &Searched<'_>) -> bool {
        let Searched { file, path, .. } = searched;
        let line = file.parsed.source().line_at(sign.span.start);
        let is_property = || {
            let key = file.parsed.document().entry_on(line).map(|entry| entry.key.to_ascii_lowercase());
            // Quarkus writes `env.vars` into the manifest that it generates.
            key.is_some_and(|key| {
                FRAMEWORK_KEYS.iter().any(|start| key.starts_with(start)) && !key.contains(".env.vars.")
            })
        };
        let is_variable = spelling == Spelling::FrameworkVariable;

        // A declared client claims its files too, but reads no key of a framework.
        let is_of_framework = file.is_claimed && !file.is_declared;
        // `--profile` leaves out the other profiles.
        if is_of_framework && (self.cache.project().profiles().is_some() || (!is_variable && is_property())) {
            return true;
        }

        // A syntax error is reported by itself.
        if file.has_clients() && file.parsed.document().has_parse_error() {
            return true;
        }
        is_variable && is_bound_by_module(path, line, self.cache)
    }

    /// Whether a client uses a line of the same application file whose placeholder names the property on `line`.
    fn fills_used_placeholder(&self, line: Span, Searched { file, .. }: &Searched<'_>) -> bool {
        if !file.is_claimed {
            return false;
        }
        let parsed = &file.parsed;
        let source = parsed.source();
        let Some(property) = parsed.document().entry_on(source.line_at(line.start)) else { return false };

        let start = format!("${{{}", property.key);
        parsed.document().entries().any(|entry| {
            entry.marked_value().split_once(&start).is_some_and(|(_, rest)| rest.starts_with(['}', ':']))
                && self.listed.uses(source, entry.span()) == Some(true)
        })
    }

    /// Whether the address on a line of an application's file stands beside a group id, although the service has no
    /// row for a consumer.
    fn is_of_unlisted_consumer(&self, line: Span, Searched { file, path, .. }: &Searched<'_>) -> bool {
        if !file.is_claimed {
            return false;
        }
        let parsed = &file.parsed;
        let address = parsed.document().entry_on(parsed.source().line_at(line.start));
        let Some((section, _)) = address.and_then(|entry| entry.key.rsplit_once('.')) else { return false };

        let service = service_of(path, self.cache);
        parsed
            .document()
            .entries()
            .any(|entry| entry.key.strip_prefix(section).is_some_and(|rest| squash(rest) == "groupid"))
            && self.request.covers(&service)
            && !self.has_related_client(&service, Some(Role::Consumer))
    }

    /// Whether a service has a client of a role, or a module that it includes or is included by has one.
    fn has_related_client(&self, service: &Path, role: Option<Role>) -> bool {
        let search = || {
            let mut others = self.listed.services.keys().filter(|other| self.listed.has_client(other, role));
            others.any(|other| {
                deployed_module(other, self.cache).as_ref() == Some(other)
                    && (includes(other, service, self.cache) || includes(service, other, self.cache))
            })
        };
        self.listed.has_client(service, role)
            || *self.related.borrow_mut().entry((service.into(), role)).or_insert_with(search)
    }
}

fn services_with_camel(files: &[LoadedFile], signs_by_file: &Unaccounted, cache: &Files) -> HashSet<PathBuf> {
    let rows = layered_clients(files).filter(|(_, client)| client.metadata.host == Some(Host::Camel));
    let endpoints = signs_by_file
        .iter()
        .filter(|(_, pieces)| pieces.iter().any(|(sign, _)| matches!(sign.subject, Subject::Endpoint)));
    let sources = endpoints.map(|(index, _)| files[*index].parsed.source());
    sources
        .chain(rows.map(|(_, client)| &client.file))
        .map(|source| service_of(&cache.path(source), cache))
        .collect()
}

const ADDRESSES_ROUND: u8 = 4;
const LAST_ROUND: u8 = 6;

/// Returns the round in which a sign is accounted for. The surest sign of a client comes first.
fn round_of(sign: &Sign) -> u8 {
    match &sign.subject {
        Subject::Use(_) if sign.is_topology() => LAST_ROUND,
        Subject::Use(used) if used.library.is_some_and(|library| library.support == Support::Read) => 2,
        Subject::Setting { .. } => 1,
        Subject::Address { .. } if sign.section.is_container => 3,
        Subject::Address { .. } => ADDRESSES_ROUND,
        Subject::Dependency(_) => 5,
        Subject::Functions => 3,
        _ => 0,
    }
}

impl Searched<'_> {
    fn has_gap_in(&self, span: Span) -> bool {
        let next = self.gaps.partition_point(|gap| gap.span.is_none_or(|place| place.start < span.start));
        self.gaps.get(next).and_then(|gap| gap.span).is_some_and(|place| place.start < span.end)
    }

    /// Whether a reader's gap stands for the whole file.
    fn is_reported_whole(&self) -> bool {
        let mut whole = self.gaps.iter().take_while(|gap| gap.span.is_none());
        whole.any(|gap| {
            gap.kind != GapKind::UNKNOWN_VALUE && (self.file.has_clients() || !gap.is_whole_template())
        })
    }
}

pub(super) fn is_inferred(part: &Client) -> bool {
    part.layered().is_some_and(|client| client.inference.is_some() && !client.is_unattached())
}

/// Whether a line gives one of Spring Boot's variables to a module. The module's clients are known even if their
/// factory beans ignore it.
fn is_bound_by_module(path: &Path, line: usize, files: &Files) -> bool {
    linked_variables(path, line, path.parent().unwrap_or(path), files)
        .iter()
        .any(|(name, _)| name.starts_with("SPRING_KAFKA_"))
}

/// Extends the line of a key to the items of its list in YAML. A client's setting is located at those.
fn with_list_items(line: Span, file: &LoadedFile) -> Span {
    if !file.parsed.source().text(line).split('#').next().is_some_and(|text| text.trim_end().ends_with(':')) {
        return line;
    }
    let following = file.parsed.document().entries().skip_while(|entry| entry.value_span.start < line.end);
    following
        .take_while(|entry| entry.key_span.is_empty())
        .fold(line, |span, item| span.cover(item.value_span))
}
