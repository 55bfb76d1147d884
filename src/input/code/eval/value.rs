//! The values that the evaluator computes with.

use std::rc::Rc;

use super::{guard::Guard, names::ClassRef};
use crate::input::code::{
    bindings::SIZED_NUMBERS,
    ir::{LiteralValue, Name, Passing, simple_name},
    site::{HOLE, KeyForm, Location, RANDOM, RuntimeType, WritePlace, is_known},
};

/// The maximum length of a known string. Longer strings become unknown, so that repeated concatenation stays
/// cheap.
const MAX_STRING_LENGTH: usize = 1 << 16;

/// A value during symbolic evaluation: concrete, unknown, or dependent on the path.
///
/// Mutable objects live in the machine's heap, so cloning a value only copies a reference. The numbers in
/// `List`, `Map`, `Instance`, `Closure` and `Struct` are indices into that heap.
#[derive(Clone, PartialEq)]
pub(super) enum SymbolicValue {
    Unknown(Rc<Symbol>),
    /// Different values on different paths. The guards are mutually exclusive, and choices are never nested.
    Choice(Rc<[(Guard, SymbolicValue)]>),
    Null,
    Boolean(bool),
    Number(i64, Width),
    Double(f64),
    /// A string, which may contain [`HOLE`] and [`RANDOM`].
    Text(Name),
    /// Kafka's `_DOC` constant for the given key.
    Documentation(&'static str),
    /// A duration in milliseconds.
    Duration(i64),
    RandomUuid,
    /// The qualified name of an enum constant.
    Enum(Name),
    /// A `Class` object, by its binary name.
    ClassObject(Name),
    /// A reference to a class in the module, used to access its static members.
    Static(ClassRef),
    /// A package, class or constant outside the module.
    External(Name),
    /// An input stream for the class path resource at the given path.
    Resource(Name),
    Pair(Rc<[Operand; 2]>),
    List(usize),
    Map(usize),
    Instance(usize),
    Closure(usize),
    Struct(usize),
    /// The address of a cell.
    Pointer(usize),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Width {
    Short,
    Int,
    Long,
}

/// An unknown value. Conditions on the same symbol have the same outcome.
#[derive(Clone, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Symbol {
    pub id: usize,
    /// The declared type's name, and the class in whose scope to resolve it.
    pub declared_type: Option<(Name, ClassRef)>,
    /// Whether the value comes directly from a constructor, so it is not null and has exactly the declared
    /// type.
    pub is_new: bool,
    /// Whether the value is known not to be null.
    pub is_non_null: bool,
    /// Whether dependency injection supplies the value by its type alone.
    pub is_bean: bool,
    /// Whether the value is fixed by the project's code, although the evaluator cannot compute it.
    pub is_hidden: bool,
}

/// An evaluated argument.
#[derive(Clone, PartialEq)]
pub(super) struct Operand {
    pub value: SymbolicValue,
    pub passing: Passing,
    pub location: Location,
    pub is_literal: bool,
}

/// A call with evaluated arguments.
#[derive(Clone, Copy)]
pub(super) struct Call<'a> {
    pub name: &'a Name,
    pub operands: &'a [Operand],
    /// The span from the method or class name to the end of the arguments.
    pub location: &'a Location,
}

impl SymbolicValue {
    pub(super) fn text(text: &str) -> Self {
        Self::Text(if text.len() > MAX_STRING_LENGTH { HOLE.to_string().into() } else { text.into() })
    }

    /// Creates a number, wrapping it to fit `width`.
    #[expect(clippy::cast_possible_truncation, reason = "the JVM truncates too")]
    pub(super) fn wrapping_number(number: i64, width: Width) -> Self {
        let number = match width {
            Width::Short => (number as i16).into(),
            Width::Int => (number as i32).into(),
            Width::Long => number,
        };
        Self::Number(number, width)
    }

    /// Returns a copy of the value that is marked as not null.
    pub(super) fn non_null(&self) -> Self {
        match self {
            Self::Unknown(symbol) => {
                Self::Unknown(Symbol { is_non_null: true, ..Symbol::clone(symbol) }.into())
            }
            _ => self.clone(),
        }
    }

    /// Returns the value if it is a fully known string.
    pub(super) fn known_text(&self) -> Option<&Name> {
        match self {
            Self::Text(text) if is_known(text) => Some(text),
            _ => None,
        }
    }

    /// Converts the value to a string, as Java's `String.valueOf` does.
    pub(super) fn to_java_string(&self) -> String {
        match self {
            Self::Null => "null".to_owned(),
            Self::Boolean(value) => value.to_string(),
            Self::Number(value, _) => value.to_string(),
            // Outside this range Java uses an exponent.
            Self::Double(value) if (1e-3..1e7).contains(&value.abs()) => format!("{value:?}"),
            Self::Text(text) => text.to_string(),
            Self::RandomUuid => RANDOM.into(),
            Self::ClassObject(name) => format!("class {name}"),
            _ => HOLE.into(),
        }
    }

    pub(super) fn runtime_type(&self) -> Option<RuntimeType> {
        Some(match self {
            Self::Null => RuntimeType::Null,
            Self::Boolean(_) => RuntimeType::Boolean,
            Self::Number(_, Width::Short) => RuntimeType::Short,
            Self::Number(_, Width::Int) => RuntimeType::Integer,
            Self::Number(_, Width::Long) => RuntimeType::Long,
            Self::Double(_) => RuntimeType::Double,
            Self::Text(_) | Self::Documentation(_) => RuntimeType::String,
            Self::Duration(_) => RuntimeType::Other("Duration".into()),
            Self::RandomUuid => RuntimeType::Other("UUID".into()),
            Self::Enum(path) => RuntimeType::Other(path.rsplit('.').nth(1)?.into()),
            Self::ClassObject(_) => RuntimeType::Class,
            Self::List(_) => RuntimeType::List,
            Self::Unknown(symbol) => return runtime_type_from_name(&symbol.declared_type.as_ref()?.0),
            _ => return None,
        })
    }
}

/// Returns the run-time type that a declared type implies, if any.
pub(super) fn runtime_type_from_name(declared: &str) -> Option<RuntimeType> {
    const OTHERS: &[&str] = &[
        "Array",
        "Char",
        "Character",
        "Duration",
        "File",
        "HashSet",
        "Optional",
        "Path",
        "Set",
        "StringBuilder",
        "URI",
        "URL",
        "UUID",
        "char",
    ];
    const PLUGINS: &[&str] = &["erializer", "Serde", "Partitioner", "Assignor", "Interceptor"];

    Some(match simple_name(declared) {
        "String" => RuntimeType::String,
        "boolean" | "Boolean" => RuntimeType::Boolean,
        "short" | "Short" => RuntimeType::Short,
        "int" | "Int" | "Integer" => RuntimeType::Integer,
        "long" | "Long" => RuntimeType::Long,
        "double" | "Double" => RuntimeType::Double,
        "List" | "ArrayList" => RuntimeType::List,
        "Class" => RuntimeType::Class,
        name if SIZED_NUMBERS.contains(&name) => RuntimeType::Other(name.into()),
        name if OTHERS.contains(&name) || PLUGINS.iter().any(|suffix| name.ends_with(suffix)) => {
            RuntimeType::Other(name.into())
        }
        _ => return None,
    })
}

impl From<&LiteralValue> for SymbolicValue {
    fn from(literal: &LiteralValue) -> Self {
        match literal {
            LiteralValue::Null => Self::Null,
            LiteralValue::Boolean(value) => Self::Boolean(*value),
            LiteralValue::Int(value) => Self::Number(*value, Width::Int),
            LiteralValue::Long(value) => Self::Number(*value, Width::Long),
            LiteralValue::Double(value) => Self::Double(*value),
            LiteralValue::Text(text) => Self::Text(text.clone()),
        }
    }
}

impl Operand {
    /// Returns the location of the keyword, if this is a keyword argument.
    pub(super) fn keyword_location(&self) -> Option<Location> {
        let Passing::Keyword(_, span) = self.passing else { return None };
        Some(Location { span, ..self.location.clone() })
    }

    /// Creates a positional operand that is not a literal.
    pub(super) fn non_literal(value: SymbolicValue, location: &Location) -> Self {
        Self { value, passing: Passing::Positional, location: location.clone(), is_literal: false }
    }

    /// Returns the location of a write that has this operand as its key and `value` as its value.
    pub(super) fn write_location(&self, value: &Self) -> WritePlace {
        let is_same_file = self.location.source.name() == value.location.source.name();
        WritePlace {
            key: self.location.clone(),
            value: if is_same_file { value.location.span } else { self.location.span },
            key_form: if self.is_literal { KeyForm::Literal } else { KeyForm::Computed },
            is_value_literal: is_same_file && value.is_literal,
        }
    }
}

impl Call<'_> {
    /// Returns the location to report for a key that the called library sets itself.
    pub(super) fn library_write_location(&self) -> WritePlace {
        let key = self.location.clone();
        let value = self.location.span;
        WritePlace { key, value, key_form: KeyForm::Library, is_value_literal: false }
    }

    pub(super) fn values(&self) -> Vec<SymbolicValue> {
        self.operands.iter().map(|operand| operand.value.clone()).collect()
    }
}
