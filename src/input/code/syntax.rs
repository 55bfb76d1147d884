//! Shared front-end support: parsing with tree-sitter, node access, and bounded, error-tolerant lowering.

use std::{borrow::Cow, cell::RefCell, sync::Arc};

use foldhash::HashSet;
pub(crate) use tree_sitter::Node;

use tree_sitter::{Parser, Tree};

use super::{
    inventory,
    ir::{
        AnonymousClass, ClassDef, CompilationUnit, Expr, ExprKind, Import, LanguageSpec, LiteralValue, Name,
        simple_name,
    },
    recovery::{isolate_errors, mask_unsupported_syntax, parse_bounded},
};
use crate::base::source::{Source, Span};

/// The maximum nesting depth to lower. Deeper syntax becomes an opaque expression.
const MAX_DEPTH: usize = 100;

/// The definition of a supported language: its tree-sitter grammar and the functions that lower it to the IR.
///
/// A front end need not cover the whole language. Any node that it does not handle becomes an opaque
/// expression, which the evaluator treats conservatively.
pub(crate) struct FrontEnd {
    pub dialect: LanguageSpec,
    pub extensions: &'static [&'static str],
    /// The names of client classes on the JVM, and the imports of client libraries in other languages.
    pub markers: &'static [&'static str],
    /// The token that starts a line comment: `//` or `#`.
    pub line_comment: &'static str,
    pub grammar: fn() -> tree_sitter::Language,
    /// Lowers the root node and returns the file's top-level scope. Imports and classes are added to the
    /// [`Lowering`].
    pub file: fn(&mut Lowering<'_>, Node<'_>) -> ClassDef,
    /// Lowers a statement or expression. `None` makes it opaque, which is always safe.
    pub expression: fn(&mut Lowering<'_>, Node<'_>) -> Option<Expr>,
    /// The node kinds that contain a list of statements. A syntax error in one statement leaves the others
    /// readable.
    pub blocks: &'static [&'static str],
}

/// The state for lowering one file to the IR.
pub(crate) struct Lowering<'a> {
    pub source: &'a Source,
    pub package: Name,
    pub imports: Vec<Import>,
    pub classes: Vec<ClassDef>,
    anonymous: Vec<AnonymousClass>,
    /// The declarations with syntax errors, which were parsed separately from the rest of the file.
    isolated: Vec<Tree>,
    /// The interned identifiers, so that each is allocated only once.
    names: RefCell<HashSet<Name>>,
    front_end: &'static FrontEnd,
    depth: usize,
}

impl FrontEnd {
    pub(crate) fn parse(&self, source: &Source) -> Option<Tree> {
        parse_bounded(&mut self.parser()?, &self.parser_input(source))
    }

    fn parser(&self) -> Option<Parser> {
        let mut parser = Parser::new();
        parser.set_language(&(self.grammar)()).ok()?;
        Some(parser)
    }

    fn parser_input<'s>(&self, source: &'s Source) -> Cow<'s, [u8]> {
        if self.dialect.name == "kotlin" {
            mask_unsupported_syntax(source.bytes())
        } else {
            source.bytes().into()
        }
    }

    /// Parses and lowers a file.
    pub(crate) fn lower(&'static self, source: &Source) -> Option<CompilationUnit> {
        let whole = self.parse(source)?;
        let root = whole.root_node();
        // The other grammars recover by themselves.
        let recovered = if self.dialect.name == "kotlin" && root.has_error() {
            self.parser().and_then(|mut parser| isolate_errors(&mut parser, &self.parser_input(source), root))
        } else {
            None
        };
        let (tree, isolated) = recovered.unwrap_or_else(|| (whole.clone(), Vec::new()));

        let mut lowering = Lowering {
            source,
            package: Name::default(),
            imports: Vec::new(),
            classes: Vec::new(),
            anonymous: Vec::new(),
            isolated: isolated.clone(),
            names: RefCell::default(),
            front_end: self,
            depth: 0,
        };
        let top = (self.file)(&mut lowering, tree.root_node());

        let mut unit = CompilationUnit {
            source: source.clone(),
            dialect: &self.dialect,
            package: lowering.package,
            imports: lowering.imports,
            top: Arc::new(top),
            classes: lowering.classes.into_iter().map(Arc::new).collect(),
            anonymous: lowering.anonymous,
            comments: directive_comments(source, root),
            sites: Vec::new(),
        };

        // The isolated trees come first, because an offset is looked up in the first root that contains it.
        let roots: Vec<Node<'_>> = isolated.iter().chain([&tree]).map(Tree::root_node).collect();
        unit.sites = inventory::find_sites(&unit, &roots);
        Some(unit)
    }
}

/// Returns the comments that mention ackward.
fn directive_comments(source: &Source, root: Node<'_>) -> Vec<Span> {
    let mentions = memchr::memmem::find_iter(source.bytes(), "ackward");
    let nodes = mentions.filter_map(|at| root.named_descendant_for_byte_range(at, at + 1));
    let mut spans: Vec<Span> = nodes
        .filter(|node| node.kind().ends_with("comment") && !source.text(span(*node)).starts_with("/*"))
        .map(span)
        .collect();
    spans.dedup();
    spans
}

impl<'a> Lowering<'a> {
    pub(crate) const fn dialect(&self) -> &'static LanguageSpec {
        &self.front_end.dialect
    }

    pub(crate) fn text(&self, node: Node<'_>) -> Cow<'a, str> {
        self.source.text(span(node))
    }

    pub(crate) fn name(&self, node: Node<'_>) -> Name {
        let text = self.text(node);
        let mut names = self.names.borrow_mut();
        let text = text.trim_matches('`');
        names.get(text).cloned().unwrap_or_else(|| {
            let name = Name::from(text);
            names.insert(name.clone());
            name
        })
    }

    /// Returns the target of a `break` or `continue`. `break outer` and `continue outer` have different targets.
    pub(crate) fn jump_label(&self, jump: &str, label: Option<Node<'_>>) -> Name {
        label.map_or_else(|| jump.into(), |label| format!("{jump} {}", self.text(label)).into())
    }

    /// Returns the text of a node's field.
    pub(crate) fn field_text(&self, node: Node<'_>, field: &str) -> Option<Name> {
        node.child_by_field_name(field).map(|child| self.name(child))
    }

    /// Returns a type or qualified name without type arguments, spaces and nullability. All arrays are
    /// `Array`.
    pub(crate) fn type_name(&self, node: Node<'_>) -> Name {
        let text = self.text(node);
        if text.ends_with("[]") {
            return "Array".into();
        }
        let name = text.split(['<', '[']).next().unwrap_or_default();
        name.replace(|c: char| c.is_whitespace() || matches!(c, '?' | '`'), "").into()
    }

    /// Records the import of one name, under its own name unless there is an alias.
    pub(crate) fn add_import(&mut self, path: Name, alias: Option<Name>) {
        let alias = alias.or_else(|| Some(simple_name(&path).into()));
        self.imports.push(Import { path, alias });
    }

    /// Records a type alias of a client class as an import.
    pub(crate) fn add_type_alias(&mut self, name: Name, target: Node<'_>) {
        let path = self.type_name(target);
        if path.contains("Kafka") || path.contains("Admin") {
            self.add_import(path, Some(name));
        }
    }

    /// Records the supertypes and members of an anonymous or local class.
    pub(crate) fn add_anonymous_class(&mut self, class: &ClassDef, span: Span) {
        let functions = class.functions.iter().map(|function| &function.name);
        let members: Vec<Name> =
            functions.chain(class.fields.iter().map(|field| &field.name)).cloned().collect();
        if !members.is_empty() || class.parents.len() > 1 {
            let parents = class.parents.iter().map(|parent| simple_name(parent).into()).collect();
            self.anonymous.push(AnonymousClass { parents, members, span });
        }
    }

    /// Removes and returns the separately parsed declarations that are members of `body`.
    pub(crate) fn take_isolated_members(&mut self, body: Node<'_>) -> Vec<Tree> {
        let is_member = |tree: &mut Tree| {
            let start = tree.root_node().start_byte();
            (body.parent().is_none() || span(body).contains(start))
                && children(body).iter().all(|member| !span(*member).contains(start))
        };
        self.isolated.extract_if(.., is_member).collect()
    }

    /// Calls `lower` with the nesting depth incremented. Returns `None` if the depth limit is reached.
    pub(crate) fn with_depth_limit<T>(&mut self, lower: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        self.depth += 1;
        let lowered = if self.depth < MAX_DEPTH { lower(self) } else { None };
        self.depth -= 1;
        lowered
    }

    /// Lowers a statement or expression. Front ends recurse only through this.
    pub(crate) fn lower(&mut self, node: Node<'_>) -> Expr {
        let FrontEnd { expression, blocks, .. } = self.front_end;
        let is_readable =
            !node.is_error() && (blocks.contains(&node.kind()) || !has_direct_error(node, blocks));
        let lowered = if is_readable { self.with_depth_limit(|this| expression(this, node)) } else { None };
        lowered.unwrap_or_else(|| self.lower_opaque(node))
    }

    /// Lowers a node's field.
    pub(crate) fn lower_child(&mut self, node: Node<'_>, field: &str) -> Option<Expr> {
        node.child_by_field_name(field).map(|child| self.lower(child))
    }

    /// Lowers an optional child of `parent`, or returns a null literal if it is absent.
    pub(crate) fn lower_optional(&mut self, part: Option<Node<'_>>, parent: Node<'_>) -> Expr {
        part.map_or_else(|| Expr::null(span(parent)), |part| self.lower(part))
    }

    pub(crate) fn lower_all(&mut self, nodes: &[Node<'_>]) -> Vec<Expr> {
        nodes.iter().map(|node| self.lower(*node)).collect()
    }

    /// Lowers `"a" + b + c` without nesting, since SQL statements are joined from hundreds of parts.
    pub(crate) fn lower_concatenation(&mut self, node: Node<'_>) -> Option<Expr> {
        let mut first = node;
        let mut parts = Vec::new();
        while first.kind() == node.kind() && &*self.field_text(first, "operator")? == "+" {
            parts.push(first.child_by_field_name("right")?);
            first = first.child_by_field_name("left")?;
        }
        parts.push(first);
        parts.reverse();
        (first.kind().contains("string") && !node.has_error())
            .then(|| ExprKind::Template(self.lower_all(&parts)).at(span(node)))
    }

    /// Lowers unsupported code to an opaque expression that may change every variable that it mentions.
    pub(crate) fn lower_opaque(&self, node: Node<'_>) -> Expr {
        let at = span(node);
        let mut effects = vec![ExprKind::This.at(at)];
        for name in self.identifiers(node) {
            let variable = ExprKind::Name(name).at(at);
            effects.push(variable.clone());
            effects.push(ExprKind::Assign(variable.into(), Expr::unknown(at).into()).at(at));
        }
        ExprKind::Opaque(effects).at(at)
    }

    /// Returns all identifiers in a node, in source order.
    pub(crate) fn identifiers(&self, node: Node<'_>) -> Vec<Name> {
        let mut names = Vec::new();
        let mut pending = vec![node];
        while let Some(next) = pending.pop() {
            if next.kind() == "identifier" {
                names.push(self.name(next));
            }
            pending.extend(children(next).into_iter().rev());
        }
        names
    }
}

/// Whether `node` has a syntax error among its children or grandchildren, ignoring those directly inside a
/// block.
fn has_direct_error(node: Node<'_>, blocks: &[&str]) -> bool {
    let is_broken = |node: Node<'_>| {
        node.has_error()
            && !blocks.contains(&node.kind())
            && node.children(&mut node.walk()).any(|child| child.is_error() || child.is_missing())
    };
    node.has_error() && (is_broken(node) || children(node).into_iter().any(is_broken))
}

pub(crate) fn span(node: Node<'_>) -> Span {
    Span::new(node.start_byte(), node.end_byte())
}

/// Returns the named children, without comments.
pub(crate) fn children(node: Node<'_>) -> Vec<Node<'_>> {
    node.named_children(&mut node.walk()).filter(|child| !child.is_extra() || child.is_error()).collect()
}

/// Returns the named children of one kind.
pub(crate) fn children_of_kind<'t>(node: Node<'t>, kind: &str) -> Vec<Node<'t>> {
    node.named_children(&mut node.walk()).filter(|child| child.kind() == kind).collect()
}

/// Returns all named children with the given field name.
pub(crate) fn children_in_field<'t>(node: Node<'t>, field: &str) -> Vec<Node<'t>> {
    node.children_by_field_name(field, &mut node.walk())
        .filter(|child| child.is_named() && !child.is_extra())
        .collect()
}

/// Returns the first child of a kind, which may be a keyword or punctuation.
pub(crate) fn child<'t>(node: Node<'t>, kind: &str) -> Option<Node<'t>> {
    node.children(&mut node.walk()).find(|child| child.kind() == kind)
}

/// Returns the first named child after a keyword or punctuation.
pub(crate) fn child_after<'t>(node: Node<'t>, token: &str) -> Option<Node<'t>> {
    let end = child(node, token)?.end_byte();
    children(node).into_iter().find(|child| child.start_byte() >= end)
}

/// Lowers a JVM number literal, such as `1_000`, `0x1F`, `3L` or `0.5`.
pub(crate) fn number_literal(text: &str, at: Span) -> Expr {
    let text = text.replace('_', "").to_ascii_lowercase();
    let digits = text.trim_end_matches('l');
    let integer = match digits.split_at_checked(2) {
        Some(("0x", rest)) => i64::from_str_radix(rest, 16),
        Some(("0b", rest)) => i64::from_str_radix(rest, 2),
        _ => i64::from_str_radix(digits, if digits.starts_with('0') { 8 } else { 10 }),
    };
    let literal = match integer {
        Ok(number) if text.ends_with('l') => Some(LiteralValue::Long(number)),
        Ok(number) if i32::try_from(number).is_ok() => Some(LiteralValue::Int(number)),
        // Java reads these as negative ints, Kotlin as longs.
        Ok(number) if digits.starts_with('0') || number == 1 << 31 => None,
        Ok(number) => Some(LiteralValue::Long(number)),
        Err(_) => text.trim_end_matches('d').parse().ok().map(LiteralValue::Double),
    };
    literal.map_or(Expr::unknown(at), |literal| ExprKind::Literal(literal).at(at))
}

/// Lowers the contents of a string literal, decoding its backslash escapes. An unsupported escape makes the
/// result unknown.
pub(crate) fn decoded_string(raw: &str, at: Span) -> Expr {
    decode_escapes(raw).map_or(Expr::unknown(at), |text| Expr::text(&text, at))
}

fn decode_escapes(raw: &str) -> Option<String> {
    let mut text = String::new();
    let mut chars = raw.chars();
    while let Some(next) = chars.next() {
        if next != '\\' {
            text.push(next);
            continue;
        }

        text.push(match chars.next()? {
            '\n' => continue,
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'u' => {
                char::from_u32(u32::from_str_radix(&chars.by_ref().take(4).collect::<String>(), 16).ok()?)?
            }
            plain @ ('\\' | '"' | '\'' | '$') => plain,
            _ => return None,
        });
    }
    Some(text)
}

/// Removes the indentation common to all non-blank lines. In Java, a blank last line counts too.
pub(crate) fn strip_indent(text: &str, last_line_counts: bool) -> String {
    let lines: Vec<&str> = text.split('\n').collect();
    let last_line = if last_line_counts { lines.last() } else { None };
    let counted = lines.iter().filter(|line| !line.trim().is_empty()).chain(last_line);
    let indent = counted.map(|line| line.len() - line.trim_ascii_start().len()).min().unwrap_or(0);
    lines.iter().map(|line| line.get(indent..).unwrap_or_default()).collect::<Vec<_>>().join("\n")
}
