//! Reads the Kafka client dependencies of one manifest or lock file.

use crate::{
    input::client::{ClientLibrary, Registry},
    input::layout::GO_MODULE,
    workspace::build_files::pattern::{is_dockerfile, matches},
};

pub(super) struct Dependency {
    pub(super) package: &'static str,
    pub(super) library: ClientLibrary,
    /// The version requirement, such as `2.6.1`, `==2.6.1` or `>=2,<3`. Empty if any version is allowed.
    pub(super) requirement: String,
    pub(super) line: usize,
    /// Whether the declaration pins the version for all projects in subdirectories, as a lock file does.
    pub(super) is_central: bool,
    /// Whether the dependency is a fork whose name ends with `package`, such as `robinhood-aiokafka`.
    pub(super) is_fork: bool,
}

impl Dependency {
    fn new((package, library): (&'static str, ClientLibrary), requirement: &str, line: usize) -> Self {
        let is_version = |char: char| char.is_ascii_digit() || " .,*<>=!~^".contains(char);
        let requirement = requirement.split(|char| !is_version(char)).next().unwrap_or_default();
        Self {
            package,
            library,
            requirement: requirement.trim_matches([' ', '.', ',']).into(),
            line,
            is_central: false,
            is_fork: false,
        }
    }
}

type ManifestParser = fn(&str) -> Vec<Dependency>;

/// The manifest parsers, each with the file name patterns that it handles.
const PARSERS: [(&[&str], ManifestParser); 7] = [
    (&["poetry.lock", "uv.lock", "pdm.lock", "pylock.toml", "Cargo.lock"], parse_toml_lock),
    (&["Pipfile.lock"], parse_pipfile_lock),
    (&["pyproject.toml", "Pipfile", "setup.py", "setup.cfg"], parse_requirements),
    (
        &[
            "*requirements*.txt",
            "*requirements*.in",
            "requirements/*.txt",
            "requirements/*.in",
            "constraints*.txt",
            "constraints*.in",
        ],
        parse_requirements,
    ),
    (&["environment.yml", "environment.yaml", "tox.ini"], parse_inline_specifiers),
    (&[GO_MODULE], parse_go_mod),
    (&["Directory.Packages.props", "*.csproj", "*.fsproj"], parse_msbuild),
];

/// Returns the name patterns of files that can declare a dependency on a non-Java client.
pub(crate) fn manifest_patterns() -> impl Iterator<Item = &'static str> {
    PARSERS.into_iter().flat_map(|(patterns, _)| patterns).copied()
}

/// Returns the parser for the file at a `/`-separated path.
pub(super) fn parser_for(path: &str) -> Option<ManifestParser> {
    let entry = PARSERS.iter().find(|(patterns, _)| patterns.iter().any(|pattern| matches(pattern, path)));
    entry.map(|(_, parser)| *parser).or(is_dockerfile(path).then_some(parse_inline_specifiers))
}

fn find_package(name: &str) -> Option<(&'static str, ClientLibrary)> {
    let name = name.to_ascii_lowercase().replace('_', "-");
    Registry::PyPi.packages().chain(Registry::Cargo.packages()).find(|(package, _)| *package == name)
}

/// Parses Python requirement specifiers, on their own lines or in quotes, and Poetry and Pipenv tables.
fn parse_requirements(text: &str) -> Vec<Dependency> {
    let lines = text.lines().filter_map(|line| line.split('#').next()).zip(1..);
    let relevant =
        lines.filter(|(line, _)| !["name", "keywords", "module"].iter().any(|key| line.starts_with(key)));
    let specified = relevant.flat_map(|(line, number)| {
        let starts = std::iter::once(0).chain(line.match_indices(['"', '\'']).map(|(at, _)| at + 1));
        starts.filter_map(move |start| parse_specifier(line[start..].trim_start(), number))
    });

    // kafka-python's former name is a common word, so it counts only as a line of its own.
    let former = text.lines().zip(1..).filter(|(line, _)| *line == "kafka" || line.starts_with("kafka==1."));
    specified
        .chain(former.map(|(_, line)| Dependency::new(("kafka", ClientLibrary::KafkaPython), "", line)))
        .collect()
}

/// Parses requirement specifiers anywhere in a line, such as after `pip install` or in a conda or tox list.
fn parse_inline_specifiers(text: &str) -> Vec<Dependency> {
    let dependencies = uncommented_words(text).filter_map(|(word, line)| {
        let name = word.strip_prefix("python-").unwrap_or(word);
        parse_specifier(name, line).filter(|dependency| !dependency.requirement.is_empty())
    });
    dependencies.collect()
}

/// Parses the `version.py` of a copy of kafka-python.
pub(super) fn parse_version_file(text: &str) -> Option<Dependency> {
    let (line, number) = text.lines().zip(1..).find(|(line, _)| line.starts_with("__version__"))?;
    let dependency = Dependency::new(find_package("kafka-python")?, line.split(['"', '\'']).nth(1)?, number);
    Some(Dependency { is_central: true, ..dependency })
}

fn uncommented_words(text: &str) -> impl Iterator<Item = (&str, usize)> {
    let lines = text.lines().filter_map(|line| line.split('#').next()).zip(1..);
    lines.flat_map(|(line, number)| line.split([' ', '\t', '"', '\'']).map(move |word| (word, number)))
}

/// Returns the paths of the pip requirements and constraints files that `text` refers to, for example by `-r`,
/// `-c` or `PIP_CONSTRAINT`. They are relative, because an absolute path is one in an image.
pub(super) fn referenced_files(text: &str) -> impl Iterator<Item = &str> {
    const PATTERNS: [&str; 2] = ["constraints*.txt", "*requirements*.txt"];
    let words = text.contains(".txt").then(|| uncommented_words(text)).into_iter().flatten();
    let paths = words.filter_map(|(word, _)| word.rsplit(['=', '}']).next());
    paths
        .filter(|path| PATTERNS.iter().any(|pattern| matches(pattern, path)))
        .map(|path| path.trim_start_matches("-c").trim_start_matches("-r").trim_start_matches('/'))
}

fn parse_specifier(text: &str, line: usize) -> Option<Dependency> {
    let end =
        text.find(|char: char| !char.is_ascii_alphanumeric() && !"-_.".contains(char)).unwrap_or(text.len());
    let Some(package) = find_package(&text[..end]) else { return parse_fork(&text[..end], line) };
    let rest = text[end..].trim_start_matches(['"', ' ']);
    let rest = if rest.starts_with('[') { rest.split_once(']')?.1 } else { rest };
    let requirement = match rest.strip_prefix('=').map(str::trim_start) {
        Some(table) if table.starts_with('{') => {
            first_quoted_string(table.split_once("version").unwrap_or_default().1)
        }
        Some(value) if value.starts_with(['"', '\'']) => first_quoted_string(value),
        _ => rest.trim_start_matches([' ', '(']),
    };
    Some(Dependency::new(package, requirement, line))
}

/// Recognises a fork named `<maintainer>-<library>`. Excludes type stubs and plug-ins, which have similar
/// names.
fn parse_fork(name: &str, line: usize) -> Option<Dependency> {
    let (maintainer, library) = name.split_once(['-', '_'])?;
    let is_add_on = matches!(maintainer, "types" | "pytest" | "python" | "mock" | "fake");
    if is_add_on {
        return None;
    }
    let dependency = Dependency::new(find_package(library)?, "", line);
    Some(Dependency { is_fork: true, ..dependency })
}

fn first_quoted_string(text: &str) -> &str {
    text.split(['"', '\'']).nth(1).unwrap_or_default()
}

/// Scans a TOML lock file line by line. These generated files put `version` directly after `name`, and are
/// too large to parse fully on every run.
fn parse_toml_lock(text: &str) -> Vec<Dependency> {
    let pairs = text.lines().zip(text.lines().skip(1)).zip(2..);
    let locked = pairs.filter_map(|((name, version), line)| {
        let package = find_package(first_quoted_string(name.strip_prefix("name = ")?))?;
        // rdkafka-sys gives the library's version after a plus sign.
        let version = first_quoted_string(version.strip_prefix("version = ")?).rsplit('+').next()?;
        Some(Dependency { is_central: true, ..Dependency::new(package, version, line) })
    });
    locked.collect()
}

fn parse_pipfile_lock(text: &str) -> Vec<Dependency> {
    let lock: serde_json::Value = serde_json::from_str(text).unwrap_or_default();
    let locked = Registry::PyPi.packages().filter_map(|package| {
        let version = lock["default"][package.0]["version"].as_str()?;
        let line = text.lines().position(|line| line.contains(package.0))? + 1;
        Some(Dependency { is_central: true, ..Dependency::new(package, version, line) })
    });
    locked.collect()
}

fn parse_go_mod(text: &str) -> Vec<Dependency> {
    let required = text.lines().zip(1..).filter_map(|(line, number)| {
        let code = line.split("//").next()?;
        let package_in = |side: &str| {
            let module = side.rsplit_once(" v").map_or(side, |(module, _)| module).trim_end();
            let module = module.trim_end_matches("/v2").trim_end_matches(".v1");
            Registry::Go.packages().find(|(path, _)| module.ends_with(path))
        };

        let target = code.rsplit("=>").next()?;
        // A fork's version does not identify the upstream release.
        let ((path, library), version) = match package_in(target) {
            Some(package) => (package, target.rsplit_once(" v")?.1),
            None => (package_in(code.split_once("=>")?.0)?, ""),
        };

        // An indirect dependency is irrelevant to the project's configuration files.
        if !library.family().is_go() && line.contains("// indirect") {
            return None;
        }
        let dependency = Dependency::new((path.rsplit('/').next()?, library), version, number);
        Some((line.contains("=>"), dependency))
    });

    let (replaced, mut required): (Vec<_>, Vec<_>) = required.partition(|(is_replaced, _)| *is_replaced);
    for (_, dependency) in &mut required {
        if let Some((_, replacement)) = replaced.iter().find(|(_, other)| other.library == dependency.library)
        {
            dependency.requirement = replacement.requirement.clone();
            dependency.line = replacement.line;
        }
    }
    required.into_iter().map(|(_, dependency)| dependency).collect()
}

fn parse_msbuild(text: &str) -> Vec<Dependency> {
    let Ok(project) = roxmltree::Document::parse(text) else { return Vec::new() };
    // An explicit librdkafka.redist replaces the one that Confluent.Kafka depends on.
    let referenced = Registry::NuGet.packages().filter_map(|(name, library)| {
        let node = project
            .descendants()
            .find(|node| node.attribute("Include").is_some_and(|id| id.eq_ignore_ascii_case(name)))?;
        let element = || node.children().find(|child| child.has_tag_name("Version"))?.text();
        let version = node.attribute("Version").or_else(element).unwrap_or_default();
        let property = version.strip_prefix("$(").and_then(|rest| rest.strip_suffix(')'));
        let defined =
            property.and_then(|name| project.descendants().find(|node| node.has_tag_name(name))?.text());
        // NuGet takes the lowest version of a range.
        let lowest = defined.unwrap_or(version).trim_start_matches('[').split(',').next()?;
        let line = project.text_pos_at(node.range().start).row as usize;
        let dependency = Dependency::new((name, library), lowest, line);
        Some(Dependency { is_central: node.has_tag_name("PackageVersion"), ..dependency })
    });
    referenced.collect()
}
