//! Parses the dependencies of a `pom.xml`, and the parts that affect their versions, with line numbers.

use std::path::{Path, PathBuf};

use roxmltree::{Document, Node, ParsingOptions};

/// The parts of a POM that affect dependency versions.
///
/// Values are stored as they appear in one file, before inheritance and property expansion. A profile is
/// represented as a nested `Pom` without coordinates or a parent.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pom {
    pub path: PathBuf,
    /// The POM's group id, unless it is inherited from the parent.
    pub group: Option<String>,
    pub artifact: Option<String>,
    pub version: Option<ElementText>,
    pub parent: Option<Parent>,
    /// Whether the `<packaging>` is a web application.
    pub is_war: bool,
    /// The `<properties>`, in declaration order.
    pub properties: Vec<(String, ElementText)>,
    pub dependencies: Vec<PomDependency>,
    /// The entries of `<dependencyManagement>`, including imported BOMs.
    pub managed: Vec<PomDependency>,
    /// The artifact ids of the build's plugins, without those that are only managed.
    pub plugins: Vec<String>,
    /// Whether resource filtering has an `<escapeString>`.
    pub has_escape_string: bool,
    /// The directories or POM files listed in `<modules>`.
    pub modules: Vec<String>,
    /// The `<profiles>`, each with the properties and dependencies that it adds.
    pub profiles: Vec<Pom>,
    /// Whether this is a profile that is active unless another one is selected.
    pub is_active_by_default: bool,
}

/// The text of an XML element, and its line number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ElementText {
    pub text: String,
    pub line: usize,
}

/// The `<parent>` element of a POM. A name or version that it leaves out is empty.
#[derive(Clone, Debug)]
pub(crate) struct Parent {
    pub group: String,
    pub artifact: String,
    pub version: ElementText,
    /// The path at which Maven first looks for the parent. `None` if an empty `<relativePath>` disables the
    /// lookup.
    pub relative_path: Option<String>,
}

/// A `<dependency>` element of a POM.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a dependency, not states")]
pub(crate) struct PomDependency {
    pub group: String,
    pub artifact: String,
    pub version: Option<ElementText>,
    /// The line on which the element starts.
    pub line: usize,
    /// Whether the dependency has the `import` scope, which includes all managed dependencies of a BOM.
    pub is_import: bool,
    /// Whether the dependency has a classifier or is a test jar. Maven selects its version separately.
    pub is_variant: bool,
    /// Whether the dependency has the `test` scope.
    pub is_test: bool,
    /// Whether the dependency is passed on to modules that depend on this POM.
    pub is_exported: bool,
    /// The excluded groups and artifacts. Either may be `*`.
    pub exclusions: Vec<(String, String)>,
}

impl PomDependency {
    pub(crate) fn is_artifact(&self, group: &str, artifact: &str) -> bool {
        self.group == group && self.artifact == artifact && !self.is_variant
    }

    pub(crate) fn excludes(&self, group: &str, artifact: &str) -> bool {
        let matches = |pattern: &str, name: &str| pattern == "*" || pattern == name;
        self.exclusions.iter().any(|excluded| matches(&excluded.0, group) && matches(&excluded.1, artifact))
    }
}

fn parse_xml(text: &str) -> Result<Document<'_>, roxmltree::Error> {
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    Document::parse_with_options(text.trim_start_matches('\u{feff}'), options)
}

/// Escapes named entities so that they parse as text. Maven accepts HTML entities such as `&oslash;`, and no
/// version contains one.
fn escape_named_entities(text: &str) -> String {
    if text.contains("<!ENTITY") { text.into() } else { text.replace('&', "&amp;").replace("&amp;#", "&#") }
}

impl Pom {
    /// Parses a POM. Returns `None` if the XML is malformed or its root is not `<project>`.
    pub(crate) fn parse(path: &Path, text: &str) -> Option<Self> {
        let text = escape_named_entities(text);
        let document = parse_xml(&text).ok()?;
        let project = document.root_element();
        if project.tag_name().name() != "project" {
            return None;
        }

        let profiles = child(project, "profiles").into_iter().flat_map(|list| children(list, "profile"));
        Some(Self {
            group: child_text(project, "groupId").map(|text| text.text),
            artifact: child_text(project, "artifactId").map(|text| text.text),
            version: child_text(project, "version"),
            parent: child(project, "parent").map(parse_parent),
            is_war: child_text(project, "packaging").is_some_and(|kind| kind.text == "war"),
            profiles: profiles.map(|profile| Self::parse_common_elements(path, profile)).collect(),
            ..Self::parse_common_elements(path, project)
        })
    }

    /// Returns the line and message of the syntax error, if `text` is not well-formed XML.
    pub(crate) fn syntax_error(text: &str) -> Option<(usize, String)> {
        let error = parse_xml(&escape_named_entities(text)).err()?;
        Some((error.pos().row as usize, error.to_string()))
    }

    /// Parses the elements that can appear in both `<project>` and `<profile>`.
    fn parse_common_elements(path: &Path, profile: Node<'_, '_>) -> Self {
        let dependencies = |element: Option<Node<'_, '_>>| -> Vec<PomDependency> {
            let list = element.and_then(|node| child(node, "dependencies"));
            list.into_iter()
                .flat_map(|list| children(list, "dependency"))
                .filter_map(parse_dependency)
                .collect()
        };
        let properties = child(profile, "properties")
            .into_iter()
            .flat_map(|list| list.children().filter(Node::is_element));

        Self {
            path: path.into(),
            properties: properties
                .map(|node| (node.tag_name().name().to_owned(), element_text(node)))
                .collect(),
            dependencies: without_duplicates(dependencies(Some(profile))),
            managed: without_duplicates(dependencies(child(profile, "dependencyManagement"))),
            plugins: child(profile, "build")
                .and_then(|build| child(build, "plugins"))
                .into_iter()
                .flat_map(|list| children(list, "plugin"))
                .filter_map(|plugin| Some(child_text(plugin, "artifactId")?.text))
                .collect(),
            has_escape_string: profile.descendants().any(|node| node.tag_name().name() == "escapeString"),
            modules: child(profile, "modules")
                .into_iter()
                .flat_map(|list| children(list, "module"))
                .map(|node| element_text(node).text)
                .collect(),
            is_active_by_default: child(profile, "activation")
                .is_some_and(|activation| has_text(activation, "activeByDefault", "true")),
            ..Self::default()
        }
    }

    /// Returns the POM's own group, or else the one that it inherits.
    pub(crate) fn effective_group(&self) -> Option<&str> {
        self.group.as_deref().or(self.parent.as_ref().map(|parent| parent.group.as_str()))
    }

    /// Returns a copy of the POM with a profile activated.
    pub(crate) fn with_profile(&self, profile: &Self) -> Self {
        let concat =
            |first: &[PomDependency], others: &[PomDependency]| first.iter().chain(others).cloned().collect();
        Self {
            properties: self.properties.iter().chain(&profile.properties).cloned().collect(),
            dependencies: concat(&profile.dependencies, &self.dependencies),
            managed: concat(&profile.managed, &self.managed),
            modules: [&self.modules[..], &profile.modules].concat(),
            // `..self.clone()` would copy the long lists above a second time.
            path: self.path.clone(),
            group: self.group.clone(),
            artifact: self.artifact.clone(),
            version: self.version.clone(),
            parent: self.parent.clone(),
            plugins: self.plugins.clone(),
            profiles: self.profiles.clone(),
            ..*self
        }
    }
}

/// Removes duplicate dependencies. As in Maven, a later declaration of an artifact replaces an earlier one.
fn without_duplicates(declared: Vec<PomDependency>) -> Vec<PomDependency> {
    let mut unique = Vec::new();
    let mut positions = foldhash::HashMap::default();
    for dependency in declared {
        let name = (dependency.group.clone(), dependency.artifact.clone(), dependency.is_variant);
        let position = *positions.entry(name).or_insert(unique.len());
        match unique.get_mut(position) {
            Some(earlier) => *earlier = dependency,
            None => unique.push(dependency),
        }
    }
    unique
}

fn parse_parent(node: Node<'_, '_>) -> Parent {
    let relative_path = match child(node, "relativePath") {
        None => Some("../pom.xml".into()),
        Some(node) => Some(element_text(node).text).filter(|path| !path.is_empty()),
    };
    // Maven 4 infers what is left out from the POM at the relative path.
    let text = |name| {
        child_text(node, name).unwrap_or_else(|| ElementText { text: String::new(), line: line_of(node) })
    };
    Parent {
        group: text("groupId").text,
        artifact: text("artifactId").text,
        version: text("version"),
        relative_path,
    }
}

fn parse_dependency(node: Node<'_, '_>) -> Option<PomDependency> {
    let exclusions = child(node, "exclusions").into_iter().flat_map(|list| children(list, "exclusion"));
    Some(PomDependency {
        group: child_text(node, "groupId")?.text,
        artifact: child_text(node, "artifactId")?.text,
        version: child_text(node, "version"),
        line: line_of(node),
        is_import: has_text(node, "scope", "import"),
        is_variant: child(node, "classifier").is_some() || has_text(node, "type", "test-jar"),
        is_test: has_text(node, "scope", "test"),
        is_exported: ![("scope", "test"), ("scope", "provided"), ("optional", "true")]
            .iter()
            .any(|(name, text)| has_text(node, name, text)),
        exclusions: exclusions
            .filter_map(|node| {
                Some((child_text(node, "groupId")?.text, child_text(node, "artifactId")?.text))
            })
            .collect(),
    })
}

fn has_text(node: Node<'_, '_>, name: &str, text: &str) -> bool {
    child_text(node, name).is_some_and(|element| element.text == text)
}

fn child<'a, 'i>(node: Node<'a, 'i>, name: &str) -> Option<Node<'a, 'i>> {
    node.children().find(|child| child.tag_name().name() == name)
}

fn children<'a, 'i: 'a>(node: Node<'a, 'i>, name: &'static str) -> impl Iterator<Item = Node<'a, 'i>> {
    node.children().filter(move |child| child.tag_name().name() == name)
}

fn child_text(node: Node<'_, '_>, name: &str) -> Option<ElementText> {
    child(node, name).map(element_text)
}

fn element_text(node: Node<'_, '_>) -> ElementText {
    // A comment splits the text of an element into several nodes.
    let text: String = node.children().filter(Node::is_text).filter_map(|part| part.text()).collect();
    ElementText { text: text.trim().to_owned(), line: line_of(node) }
}

fn line_of(node: Node<'_, '_>) -> usize {
    let before = node.document().input_text().as_bytes().get(..node.range().start).unwrap_or_default();
    1 + memchr::memchr_iter(b'\n', before).count()
}
