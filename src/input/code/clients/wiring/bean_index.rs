//! Finds a module's Kafka-related `@Bean` methods, and the places that refer to a type or a bean.

use super::{
    activation::{Activation, COMPONENTS, Launch, is_condition},
    regions::{encloses, method_location},
};
use crate::{
    base::source::Span,
    base::text::is_word_byte,
    input::code::{
        clients::annotations::{
            array_elements, code_occurrences, jvm_files_mentioning, module_constant_text, uses_micronaut,
        },
        inventory::skip_type_arguments,
        ir::{ClassDef, Expr, ExprKind, Function, Modifiers, Name, simple_name},
        module::Module,
        site::{Location, is_known},
        source_file::SourceFile,
    },
};

/// The bean methods of a module, outside its tests and the code that its conditions switch off.
pub(in super::super) struct BeanIndex<'a> {
    pub(super) module: &'a Module<'a>,
    pub(super) beans: Vec<Bean<'a>>,
    pub(super) activation: &'a Activation,
    launches: &'a [Launch],
}

/// The condition under which a bean is defined.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Condition {
    Always,
    Profile,
    Unknown,
}

/// A `@Bean` method.
pub(super) struct Bean<'a> {
    pub file: &'a SourceFile,
    pub function: &'a Function,
    /// The bean's name and aliases. They have unknown parts if another file defines them.
    pub names: Vec<String>,
    /// The simple name of the bean's type. Empty if it is unknown.
    pub class: &'a str,
    /// The text between the angle brackets of the type. Empty for a raw type, and `None` if it is inferred.
    pub type_arguments: Option<String>,
    pub condition: Condition,
    /// The method, from its name to the end of its body.
    pub location: Location,
}

impl<'a> BeanIndex<'a> {
    pub(in super::super) fn of(module: &'a Module<'a>, activation: &'a Activation) -> Self {
        Self::for_launches(module, activation, &activation.launches)
    }

    pub(super) fn for_launches(
        module: &'a Module<'a>,
        activation: &'a Activation,
        launches: &'a [Launch],
    ) -> Self {
        let index = Self { module, beans: Vec::new(), activation, launches };
        let mut beans = Vec::new();
        for file in jvm_files_mentioning(module, "Bean") {
            let words = ["afka", "erFactory<", "ConfigCustomizer", "StreamsBuilder", "java.util.function"];
            if !file.source.contains_any(&words) {
                continue;
            }
            for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
                beans.extend(
                    class.functions.iter().filter_map(|function| Bean::of(&index, file, class, function)),
                );
            }
        }
        Self { beans, ..index }
    }

    pub(super) fn may_run(&self, at: &Location) -> bool {
        self.activation.runs(at, self.launches) != Some(false)
    }

    /// Whether Spring creates the bean with `modifiers` that `class` declares at `at`, if that is known.
    pub(super) fn creates(&self, class: &ClassDef, modifiers: &Modifiers, at: &Location) -> Option<bool> {
        class.modifiers.annotation(&COMPONENTS)?;
        let has_conditions =
            class.modifiers.annotations.iter().chain(&modifiers.annotations).any(is_condition);
        if has_conditions && !self.activation.is_conditional(at) {
            // The conditions were not read, so their outcome is unknown.
            return None;
        }
        self.activation.runs(at, self.launches)
    }

    /// Returns the beans whose type has one of these simple names.
    pub(super) fn of_type(&self, classes: &[&str]) -> Vec<&Bean<'a>> {
        self.beans.iter().filter(|bean| classes.contains(&bean.class)).collect()
    }

    /// Returns the occurrences of `words`, except in imports and comments.
    pub(super) fn mentions(&self, words: &[&str]) -> Vec<Location> {
        let mut mentions = Vec::new();
        for word in words {
            for file in
                jvm_files_mentioning(self.module, word).into_iter().filter(|file| !uses_micronaut(file))
            {
                let offsets = code_occurrences(file, word).filter(|at| !is_in_import(file, *at));
                let spans = offsets.map(|at| Span::new(at, at + word.len()));
                mentions.extend(spans.map(|span| Location { source: file.source.clone(), span }));
            }
        }
        mentions.retain(|at| self.may_run(at));
        mentions
    }

    pub(super) fn has_any(&self, words: &[&str]) -> bool {
        words.iter().any(|word| !self.mentions(&[word]).is_empty())
    }

    /// Returns the places that may receive a bean of one of these types.
    pub(super) fn injections(&self, classes: &[&str]) -> Vec<Location> {
        self.mentions(classes).into_iter().filter(may_be_injection).collect()
    }
}

fn is_in_import(file: &SourceFile, at: usize) -> bool {
    const MAX_LINE: usize = 512;
    let before = &file.source.bytes()[at.saturating_sub(MAX_LINE)..at];
    let statement = before.rsplit(|byte| b"\r\n;".contains(byte)).next().unwrap_or_default();
    statement.trim_ascii_start().starts_with(b"import ")
}

/// Whether a type name may declare a variable that Spring fills. A constructor call, a return type, a variable
/// that holds the result of a call and a parameter of a private method do not.
fn may_be_injection(at: &Location) -> bool {
    let text = at.source.bytes();
    // In Kotlin, the name and a colon come before the type. In Java, the name follows the type.
    let before_colon = text[..at.span.start].trim_ascii_end().strip_suffix(b":");
    let after_type = skip_type_arguments(&text[at.span.end..]).trim_ascii_start();
    let name_length = if before_colon.is_some() {
        0
    } else {
        after_type.iter().take_while(|byte| is_word_byte(**byte)).count()
    };
    let rest = after_type[name_length..].trim_ascii_start();

    let line = at.source.whole_line(at.span.start);
    let line_before = at.source.text(Span::new(line.start, at.span.start));
    let line_after = at.source.text(Span::new(at.span.end, line.end));

    let is_computed = rest.strip_prefix(b"=").is_some_and(|value| {
        let is_call_result =
            before_colon.is_none() && line_after.contains('(') && !line_after.contains("Bean");
        value.trim_ascii_start().starts_with(b"new ") || is_call_result
    });
    let is_private_parameter = line_before.trim_start().starts_with("private void ")
        && !line_before.contains(" set")
        && !text[..line.start].trim_ascii_end().ends_with(b"Autowired");
    let is_call_or_return_type =
        rest.starts_with(b"(") || before_colon.is_some_and(|before| before.trim_ascii_end().ends_with(b")"));
    !(is_computed || is_private_parameter || is_call_or_return_type)
}

/// Returns the name of the method that an expression calls, and its arguments.
pub(super) fn as_call(expression: &Expr) -> Option<(&str, Vec<&Expr>)> {
    let ExprKind::Call(callee, arguments) = &expression.kind else { return None };
    Some((
        callee.last_name().map_or("", |name| &**name),
        arguments.iter().map(|argument| &argument.value).collect(),
    ))
}

impl<'a> Bean<'a> {
    fn of(
        index: &BeanIndex<'_>,
        file: &'a SourceFile,
        owner: &ClassDef,
        function: &'a Function,
    ) -> Option<Self> {
        let annotation = function.modifiers.annotation(&["Bean"])?;
        let body = function.body.as_ref()?;
        let text = file.source.bytes();

        let name_of = |value: &Expr| match value.last_name().map(|name| &**name) {
            Some("DEFAULT_STREAMS_CONFIG_BEAN_NAME") => "defaultKafkaStreamsConfig".into(),
            _ => module_constant_text(index.module, file, value),
        };
        let names = match annotation.argument("name").or_else(|| annotation.argument("value")) {
            Some(names) => array_elements(file, names).into_iter().map(name_of).collect(),
            None => vec![function.name.to_string()],
        };

        let class = function.return_type.as_ref().or_else(|| constructed_class(body));
        let class = class.map_or("", |name| simple_name(name));
        let location = method_location(file, function)?;

        // The IR has no type arguments, so they are read from the text.
        let type_end =
            if file.front_end.dialect.name == "java" { location.span.start } else { body.span.start };
        let type_start = if function.return_type.is_some() {
            file.occurrences(class).take_while(|at| *at < type_end).last()
        } else {
            None
        };
        let type_arguments = type_start.map(|at| {
            let rest = text[at + class.len()..].trim_ascii_start();
            let list = String::from_utf8_lossy(&rest[..rest.len() - skip_type_arguments(rest).len()]);
            list.trim_matches(['<', '>', '[', ']', ' ']).to_owned()
        });

        let condition = match index.creates(owner, &function.modifiers, &location) {
            Some(true) => Condition::Always,
            Some(false) => return None,
            None => undecided_condition(owner, function),
        };
        Some(Self { file, function, names, class, type_arguments, condition, location })
    }

    pub(super) fn is_certain(&self) -> bool {
        self.condition == Condition::Always
    }

    pub(super) fn is_named(&self, name: &str) -> bool {
        self.names.iter().any(|alias| alias == name)
    }

    pub(super) fn may_be_named(&self, name: &str) -> bool {
        !is_known(name) || self.names.iter().any(|alias| alias == name || !is_known(alias))
    }

    pub(super) fn contains(&self, at: &Location) -> bool {
        encloses(&self.location, at)
    }
}

fn undecided_condition(owner: &ClassDef, function: &Function) -> Condition {
    let mut annotations = owner.modifiers.annotations.iter().chain(&function.modifiers.annotations);
    if annotations.any(|annotation| annotation.name.starts_with("Conditional"))
        || owner.modifiers.annotation(&COMPONENTS).is_none()
    {
        Condition::Unknown
    } else {
        Condition::Profile
    }
}

/// Returns the class that Kotlin infers as an expression's type, if the expression is a constructor call.
fn constructed_class(value: &Expr) -> Option<&Name> {
    match &value.kind {
        ExprKind::Block(statements) if statements.len() == 1 => constructed_class(&statements[0]),
        ExprKind::Exit(_, value) => constructed_class(value),
        ExprKind::Call(callee, _) => match &callee.kind {
            ExprKind::Member(owner, name) if matches!(&**name, "apply" | "also") => constructed_class(owner),
            _ => callee.last_name(),
        },
        _ => None,
    }
}
