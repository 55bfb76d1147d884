//! Turns the signs that nothing accounts for into gaps, one for each client that they suggest.

use std::{
    collections::{BTreeMap, HashSet},
    path::PathBuf,
};

use super::standing::{Standing, Unaccounted};
use crate::{
    analysis::suppress::lines_with_gap_exception,
    base::{sort::sorted_unique, source::Span},
    engine::load::{loaded::LoadedFile, overrides::is_timeout, skipped::file_gaps},
    input::{
        assembly::Files,
        document::{Gap, GapKind},
        layout::FileType,
        overlays::charts_around,
        ownership::{Owner, service_of},
        search::{LibraryUse, Sign, Spelling, Subject, Support},
    },
    kafka::Role,
    model::classify::{Dialect, Kind},
};

const UNKNOWN_CLIENTS: &str = "settings of unknown clients";

/// The gaps that the search adds to one file.
#[derive(Default)]
pub(super) struct FileGaps {
    pub(super) added: Vec<Gap>,
    /// Whether the file has a sign that only a gap for the whole file reports.
    pub(super) has_sign: bool,
    /// The modules that its unclaimed settings name.
    pub(super) services: Vec<PathBuf>,
    /// The offset of each sign, with the place of its gap.
    pub(super) places: Vec<(usize, Span)>,
}

/// The signs of one unread client.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    /// The uses of one library in one role, by service. Files with different requirements are kept apart.
    Library {
        service: PathBuf,
        library: String,
        role: Option<Role>,
        requirements: Vec<(String, usize)>,
    },
    /// The signs in the part of a file that starts at an offset.
    Section {
        file: usize,
        start: usize,
    },
    Connectors {
        file: usize,
    },
}

impl Group {
    /// Returns the group of a sign in `file`, which is at position `at` among the unaccounted files.
    fn of(sign: &Sign, at: usize, file: &LoadedFile, cache: &Files) -> Self {
        let section = |start| Self::Section { file: at, start };
        match &sign.subject {
            Subject::Use(used) => {
                let path = cache.path(file.parsed.source());
                let required = file.task.applied.project.requirements(&path);
                Self::Library {
                    service: service_of(&path, cache),
                    library: library_name(used),
                    role: sign.role,
                    requirements: required.iter().map(|block| (block.origin.clone(), block.offset)).collect(),
                }
            }
            Subject::Tool(_) | Subject::Override { .. } => section(sign.span.start),
            Subject::Setting { key, .. } if is_timeout(key) => section(sign.span.start),
            _ if unsupported_format(file).is_some() => section(usize::MAX),
            Subject::ConnectorClass => Self::Connectors { file: at },
            _ => section(sign.section.span.start),
        }
    }
}

impl FileGaps {
    /// Returns the gaps of each file in `unaccounted`, in the same order.
    pub(super) fn of_all(files: &[LoadedFile], unaccounted: &Unaccounted, cache: &Files) -> Vec<Self> {
        let file_at = |at: usize| &files[unaccounted[at].0];
        let mut by_file: Vec<Self> = unaccounted.iter().map(|_| Self::default()).collect();

        // Group the signs by the client that they suggest. A group may span several files.
        let mut standings = HashSet::new();
        let mut groups = BTreeMap::<Group, Vec<(usize, &Sign)>>::new();
        for (at, (_, pieces)) in unaccounted.iter().enumerate().filter(|(_, (_, pieces))| !pieces.is_empty())
        {
            standings.extend(pieces.iter().map(|(sign, standing)| (at, sign.span, *standing)));

            let pieces: Vec<_> = pieces.iter().map(|(sign, _)| sign).collect();
            for sign in by_file[at].add_whole_file_gap(&pieces, file_at(at), cache) {
                groups.entry(Group::of(sign, at, file_at(at), cache)).or_default().push((at, sign));
            }
            by_file[at].services = modules_named_by_settings(&pieces, file_at(at), cache);
        }

        // Each client gets a gap at each of its suppression comments, or else one at its best sign.
        let mut exceptions = BTreeMap::new();
        for members in groups.into_values().flat_map(split_constructions) {
            let mut places = Vec::new();
            for &(at, sign) in &members {
                let lines = exceptions
                    .entry(at)
                    .or_insert_with(|| lines_with_gap_exception(file_at(at).parsed.document()));
                if let Some(span) = take_excepted_place(sign, file_at(at), lines) {
                    places.push((at, sign, span));
                }
            }
            if places.is_empty() {
                let best = members.iter().min_by_key(|(_, sign)| rank(sign));
                places.extend(best.map(|&(at, sign)| (at, sign, sign.span)));
            }

            for &(at, sign) in &members {
                let (.., first_place) = places[0];
                by_file[at].places.push((sign.span.start, first_place));
            }

            let role = common_role(&members);
            let has_row = members
                .iter()
                .any(|&(at, sign)| standings.contains(&(at, sign.span, Standing::UnreadClient)));
            for (at, sign, span) in places {
                let mut gap = describe(sign, file_at(at)).at(span);
                if let Subject::Setting { key, .. } = &sign.subject
                    && standings.contains(&(at, sign.span, Standing::WeakLiteral))
                {
                    gap.reason = format!("{key} is set here, and may override a client");
                }
                by_file[at].added.push(Gap { role, has_row, ..gap });
            }
        }
        by_file
    }

    /// Assigns signs to the gap for the whole file, if there is one. Returns the signs that need other gaps.
    fn add_whole_file_gap<'e>(
        &mut self,
        pieces: &[&'e Sign],
        file: &LoadedFile,
        cache: &Files,
    ) -> Vec<&'e Sign> {
        let is_tool = |sign: &Sign| matches!(sign.subject, Subject::Tool(_) | Subject::Override { .. });
        let is_use = |sign: &Sign| matches!(sign.subject, Subject::Use(_));
        let has_use = pieces.iter().copied().any(is_use);
        let whole = whole_file_gap(file, cache);

        let mut separate = Vec::new();
        for &sign in pieces {
            if is_tool(sign) {
                separate.push(sign);
            } else if whole.is_some() {
                self.has_sign = true;
                self.places.push((sign.span.start, Span::at(0)));
            } else if is_use(sign) || !has_use {
                separate.push(sign);
            }
        }

        // Without any other gap, a file is listed by its classification.
        if let Some(gap) = whole
            && self.has_sign
            && !file.parsed.gaps().contains(&gap)
            && (pieces.iter().copied().any(is_tool) || gap.kind == GapKind::TEMPLATE)
        {
            self.added.push(gap);
        }
        separate
    }
}

/// Returns the modules that own the settings among `pieces`, sorted.
fn modules_named_by_settings(pieces: &[&Sign], file: &LoadedFile, cache: &Files) -> Vec<PathBuf> {
    let source = file.parsed.source();
    let settings = pieces.iter().filter(|sign| matches!(sign.subject, Subject::Setting { .. }));
    let mut titles = HashSet::new();
    let distinct =
        settings.filter(|setting| setting.section.title.is_empty() || titles.insert(&setting.section.title));
    sorted_unique(
        distinct
            .flat_map(|setting| Owner::of(source, setting.span, &setting.section, cache).modules().to_vec()),
    )
}

/// Returns the role that all signs of a client have, if there is one.
fn common_role(members: &[(usize, &Sign)]) -> Option<Role> {
    // Streams has both a producer and a consumer.
    let mut roles = members.iter().map(|(_, sign)| if sign.is_topology() { None } else { sign.role });
    let first = roles.next()??;
    roles.all(|role| role == Some(first)).then_some(first)
}

/// Makes each construction of a client library its own client. Their other uses then add nothing.
fn split_constructions(members: Vec<(usize, &Sign)>) -> Vec<Vec<(usize, &Sign)>> {
    const CONSTRUCTORS: [&str; 5] =
        ["consumer", "consumerbuilder", "kafkaconsumer", "producer", "producerbuilder"];
    let constructions = members.iter().filter(|(_, sign)| {
        matches!(&sign.subject, Subject::Use(used)
            if is_client_library(used) && used.is_called && CONSTRUCTORS.contains(&&*used.name.to_lowercase()))
    });
    let constructions: Vec<_> = constructions.map(|member| vec![*member]).collect();
    if constructions.is_empty() { vec![members] } else { constructions }
}

/// Whether a use is of a client library itself, in a language that is not read.
fn is_client_library(used: &LibraryUse) -> bool {
    used.package.is_empty() || used.library.is_some_and(|library| library.support == Support::Unread)
}

/// Ranks the signs of one client by how well they show that client. The lowest comes first.
fn rank(sign: &Sign) -> u8 {
    match &sign.subject {
        Subject::Use(used) => u8::from(!used.is_called),
        Subject::Address { .. } => 1,
        _ => 0,
    }
}

/// Returns the place of a suppression comment that is meant for the client of `sign`, and removes its line from
/// `lines`. The gap is reported there, so that the comment covers it whichever of the client's lines it is above.
fn take_excepted_place(sign: &Sign, file: &LoadedFile, lines: &mut HashSet<usize>) -> Option<Span> {
    let source = file.parsed.source();
    let mut spans = [sign.span].into_iter().chain(sign.section.label);
    if let Some(span) = spans.find(|span| lines.remove(&source.line_at(span.start))) {
        return Some(span);
    }

    // In a file that no reader parsed, the nearest comment counts, unless its line names only another role.
    let is_other_role = |line: usize| {
        let text = source.line_span(line).map_or_default(|span| source.text(span).to_lowercase());
        let names = |role: Role| text.contains(role.name());
        sign.role.is_some_and(|role| !names(role) && [Role::Producer, Role::Consumer].into_iter().any(names))
    };

    let is_unparsed = file.parsed.document().entries().len() == 0 && file.parsed.gaps().is_empty();
    let nearest = lines.iter().copied().filter(|line| is_unparsed && !is_other_role(*line));
    let line = nearest.min_by_key(|line| (line.abs_diff(source.line_at(sign.span.start)), *line))?;
    lines.remove(&line);
    source.line_span(line).map(|span| Span::at(span.start))
}

/// Returns the gap that stands for all signs in a file that is only known by its syntax or its product.
fn whole_file_gap(file: &LoadedFile, cache: &Files) -> Option<Gap> {
    let template_gap = file.parsed.gaps().into_iter().find(Gap::is_whole_template);
    if template_gap.is_some() || file.is_claimed {
        return template_gap;
    }

    let Kind::Dialect(dialect) = file.classification.kind else { return None };
    let gap = file_gaps(file).into_iter().find(|gap| gap.span.is_none())?;
    let is_in_chart = dialect == Dialect::Template
        && charts_around(&cache.path(file.parsed.source()), cache).next().is_some();
    Some(if is_in_chart { gap.until_rendered() } else { gap })
}

/// Returns the kind of gap, its title and a description for a file in a known format that has no reader.
fn unsupported_format(file: &LoadedFile) -> Option<(GapKind, &'static str, &'static str)> {
    let is_unparsed = file.parsed.document().entries().len() == 0;
    match FileType::of(file.parsed.source().file_name()) {
        FileType::SourceCode => Some((GapKind::SOURCE_CODE, "source code", "source code")),
        FileType::Script => Some((GapKind::SCRIPT, "scripts", "a script")),
        FileType::Template if is_unparsed => Some((GapKind::TEMPLATE, "templates", "a template")),
        FileType::OtherConfiguration if is_unparsed => {
            Some((GapKind::OTHER_SYNTAX, "unsupported formats", "an unsupported format"))
        }
        _ => None,
    }
}

/// Returns the name of a known library, or else its package up to the part that names Kafka.
fn library_name(LibraryUse { package, library, .. }: &LibraryUse) -> String {
    let end = package
        .to_ascii_lowercase()
        .find("kafka")
        .and_then(|at| Some(at + package[at..].find(['.', '/', ':'])?));
    match library {
        Some(library) => library.name.into(),
        None if package.is_empty() => "Kafka".into(),
        None => package[..end.unwrap_or(package.len())].into(),
    }
}

fn in_code(reason: String) -> Gap {
    Gap::new(GapKind::SOURCE_CODE, "source code", reason)
}

/// Describes code that uses a Kafka library, although no reader found its client.
fn describe_use(used: &LibraryUse, sign: &Sign, file: &LoadedFile) -> Gap {
    let client = sign.role.map_or("client", Role::name);
    let unresolved = |subject: String| {
        let reason = format!("no application or file configures the {subject}");
        Gap::new(GapKind::UNRESOLVED_CLIENT, "clients configured at run time", reason)
    };
    if sign.is_topology() {
        return unresolved(format!("Streams topology of this {}", used.name));
    }

    match used.library.map(|library| library.support) {
        Some(Support::Read) if crate::input::reader::is_read_as_code(file.parsed.source().file_name()) => {
            unresolved(format!("{client} that {} uses", used.name))
        }
        None if !used.package.is_empty() => in_code(format!(
            "{} is a {client} from {}, whose settings are not read",
            used.name,
            library_name(used)
        )),
        _ => in_code(format!("{} client in code that ackward cannot analyse", library_name(used))),
    }
}

/// Describes the address of a broker that no client is known to use.
fn describe_address(spelling: Spelling, sign: &Sign, file: &LoadedFile) -> Gap {
    let subject = if sign.section.is_container { "a container" } else { "the file" };
    let reason = format!("{subject} has a broker's address, but no client is known to use it");
    if is_resource(file) || !matches!(spelling, Spelling::Variable | Spelling::FrameworkVariable) {
        Gap::new(GapKind::OTHER_TOOL, "clients of other tools", reason)
    } else {
        Gap::new(GapKind::ENVIRONMENT, "environment variables", reason)
    }
}

/// Whether a file has a Kubernetes resource.
fn is_resource(file: &LoadedFile) -> bool {
    file.parsed.source().contains_any(&["apiVersion:"])
}

fn describe(sign: &Sign, file: &LoadedFile) -> Gap {
    const REVIEW: &str = "review them, then exclude the file";
    const LINK: &str = "link its container to the code with [[service]], or exclude the file";
    let client = sign.role.map_or("client", Role::name);

    match (&sign.subject, unsupported_format(file)) {
        (Subject::Tool(tool), _) if tool.is_of_framework() => Gap::new(
            GapKind::FRAMEWORK_CLIENT,
            "clients of frameworks",
            format!("this creates {} {client}, whose settings are not read", tool.name),
        ),
        (Subject::Tool(tool), _) => {
            let reason = format!("{} {client} settings are not read; {REVIEW}", tool.name);
            if tool.name == "Logstash" {
                Gap::new(GapKind::LOGSTASH, "log shippers", reason)
            } else if tool.is_shipper() {
                Gap::new(GapKind::LOG_SHIPPER, "log shippers", reason)
            } else {
                Gap::new(GapKind::OTHER_TOOL, "clients of other tools", reason)
            }
        }
        (Subject::Override { tool, command }, _) => Gap::new(
            GapKind::GITOPS,
            "Argo CD and Flux overrides",
            format!(
                "{tool} values or patches may configure a client; pipe `{command}` to `ackward -`, then exclude the file"
            ),
        ),
        (Subject::Use(used), _) => describe_use(used, sign, file),
        (Subject::Dependency(name), _) => {
            in_code(format!("the service depends on {name}, but no client was found in its code"))
        }
        (Subject::Setting { key, .. }, _) if is_timeout(key) => Gap::new(
            GapKind::UNREAD_TIMEOUT,
            UNKNOWN_CLIENTS,
            format!("{key} is set here, but no client is known to receive it"),
        ),
        (Subject::Setting { key, .. }, Some((kind, title, format))) => {
            Gap::new(kind, title, format!("{key} is set in {format}"))
        }
        (_, Some((kind @ GapKind::SOURCE_CODE, title, _))) => {
            Gap::new(kind, title, "Kafka client in code that ackward cannot analyse")
        }
        (_, Some((kind, title, format))) => {
            Gap::new(kind, title, format!("Kafka client settings in {format}"))
        }
        (Subject::ConnectorClass, _) => Gap::new(
            GapKind::OTHER_TOOL,
            "nested connectors",
            "a nested connector is not read; pipe its JSON to `ackward -`, then exclude the file",
        ),
        (Subject::Setting { key, spelling: Spelling::Variable | Spelling::FrameworkVariable, .. }, _) => {
            let help = if sign.section.is_container { format!("; {LINK}") } else { String::new() };
            Gap::new(
                GapKind::UNCLAIMED_VARIABLE,
                UNKNOWN_CLIENTS,
                format!("{key} is set, but no client is known to receive it{help}"),
            )
        }
        (Subject::Address { spelling, .. }, _) => describe_address(*spelling, sign, file),
        (Subject::Endpoint, _) if is_resource(file) => Gap::new(
            GapKind::OTHER_TOOL,
            "clients of other tools",
            "the settings of a Camel endpoint are not read",
        ),
        (subject, _) => {
            let name = match subject {
                Subject::Setting { key, .. } => key,
                Subject::Binding | Subject::Functions => "a binding",
                _ => "a Camel endpoint",
            };
            Gap::new(
                GapKind::UNCLAIMED_SETTING,
                UNKNOWN_CLIENTS,
                format!("{name} is set, but no client is known to receive it"),
            )
        }
    }
}
