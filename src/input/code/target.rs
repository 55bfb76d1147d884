//! Describes how each library accepts a client's configuration. Every language lists its targets as data.

use crate::{
    base::version::{Family, Version},
    input::{client::ClientLibrary, document::Because},
    kafka::{KeyId, Role, family::Trait},
};

/// A constructor or factory method that configures a client.
///
/// Targets describe libraries to the evaluator as data: which arguments contain the configuration, which
/// methods change it, when it becomes final, and which settings the library adds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ClientTarget {
    /// The qualified names as imports resolve them, such as `org.apache.kafka.clients.admin.Admin.create`. A
    /// target without names is used for maps that are not traced to any construction.
    pub paths: &'static [&'static str],
    pub role: Role,
    /// The library that declares the target, such as `kafka-clients` or `spring-kafka`.
    pub library: &'static str,
    /// The client library that receives the settings.
    pub client_library: ClientLibrary,
    pub configuration: Configuration,
    /// The keys overridden by the constructor's other arguments, in order. Typically these are the
    /// (de)serializers.
    pub supplied: &'static [&'static str],
    pub lifecycle: Lifecycle,
    /// The methods of the constructed object that change its configuration. Other method calls are recorded
    /// as options.
    pub methods: &'static [(&'static str, MethodEffect)],
    /// The zero-argument methods that return this builder from an object of any type. A common name is paired
    /// with a package that the file must import.
    pub accessors: &'static [(&'static str, Option<&'static str>)],
    /// For a builder that supports several systems, the method name and argument that select Kafka.
    pub selector: Option<(&'static str, &'static str)>,
    /// Whether the target's clients are compared with each other, which requires tracking which ones are
    /// mutually exclusive.
    pub shares_job: bool,
    /// Maps a key in the code to the key that the client receives. Returns `None` if the library consumes the
    /// key itself.
    pub client_key: fn(Role, &str) -> Option<&str>,
    pub conversion: Conversion,
    /// The settings that the library adds. The code can override `defaults`, but not `forced`.
    pub defaults: &'static [ImpliedSettings],
    pub forced: &'static [ImpliedSettings],
    /// The keys and values that the constructor sets, overriding its argument. Later method calls can change
    /// them.
    pub initial: &'static [(&'static str, &'static str)],
    /// The library's description, if it is configured by fields or options instead of a map.
    pub typed: Option<&'static TypedLibrary>,
    /// The kafka-clients release that the class depends on, if it was written for one.
    pub implied_release: Option<Version>,
}

/// A Go library that is configured by the fields of a struct, or by functions that return options.
///
/// Only the keys of the library's family are tracked; other fields and options are ignored. In qualified
/// names, the family's name replaces the import path, as in `sarama.NewConfig`.
#[derive(Debug)]
pub(crate) struct TypedLibrary {
    pub family: Family,
    /// The Go package's name, and its path within the module.
    pub package: (&'static str, &'static str),
    /// The names of the struct types and functions that produce a default configuration. For a struct type,
    /// this is its zero value.
    pub configurations: &'static [&'static str],
    /// The library's option types. Each function that returns one is treated as a key.
    pub option_types: &'static [&'static str],
    /// Looks up the value of a library constant, or of a function that acts as a constant.
    pub constant: fn(&str) -> Option<LibraryValue>,
    /// The library's numeric types, which may appear in conversions such as `RequiredAcks(1)`.
    pub number_types: &'static [&'static str],
    /// The boolean keys that the library enables when it is passed a nil configuration.
    pub set_by_nil: &'static [&'static str],
    /// Groups of code snippets that indicate how the application uses a client. Those found are passed to the
    /// resolver as `calls`.
    pub calls: &'static [&'static [&'static str]],
    /// Code snippets that create a client in a way that is not modelled.
    pub unread: &'static [&'static str],
}

/// The value of a library's constant.
pub(crate) enum LibraryValue {
    Number(i64),
    Text(String),
}

impl TypedLibrary {
    /// Returns the fields or options that code can set.
    pub(crate) fn keys(&self) -> impl Iterator<Item = KeyId> + use<> {
        KeyId::all_in(self.family).filter(|key| !key.has_trait(Trait::Derived))
    }

    /// Whether an import path refers to this library's package, or to a fork with the same name.
    pub(crate) fn is_imported_as(&self, path: &str) -> bool {
        let Some(module) = path.strip_suffix(self.package.1) else { return false };
        let mut names =
            self.family.go_modules().iter().filter_map(|go_module| go_module.split('/').next_back());
        module.split('/').count() == 3 && names.any(|name| module.rsplit('/').next() == Some(name))
    }

    /// Returns the target for one of the library's constructors, which accepts either options or a
    /// configuration struct as its last argument.
    pub(crate) const fn constructor(
        &'static self,
        role: Role,
        paths: &'static [&'static str],
    ) -> ClientTarget {
        ClientTarget {
            client_library: ClientLibrary::Go(self.family),
            configuration: if self.option_types.is_empty() {
                Configuration::Fields
            } else {
                Configuration::Options
            },
            conversion: Conversion::GoValue,
            typed: Some(self),
            ..ClientTarget::new(self.family.name(), role, paths)
        }
    }
}

/// Settings applied by a library, as `(keys, value if known, reason)`.
pub(crate) type ImpliedSettings = (&'static [&'static str], Option<&'static str>, Because);

/// How a library converts the values in the code before passing them to the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conversion {
    /// Values are passed to the Java client.
    Jvm,
    /// Values are converted to strings with Go's formatting.
    GoString,
    /// Values are passed unchanged, as typed Go values.
    GoValue,
    /// Values are converted to strings with Python's `str`.
    PythonString,
    /// Values are passed unchanged, as Python objects.
    PythonObject,
}

/// Which arguments hold the configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Configuration {
    /// The positional argument at this index if there is one, and then all keyword arguments.
    Argument(usize),
    /// The first argument only. Keyword arguments configure the class itself, not the client.
    First,
    /// Keyword arguments only.
    Keywords,
    /// No argument: only method calls set keys.
    Methods,
    /// Whichever argument is a map. The client retains that map, so later writes still apply.
    RetainedMap,
    /// The first argument is a factory to copy, and the last contains overrides for its settings.
    Overrides,
    /// The last argument is a struct. The one before it sets the key in `supplied`, if there is one.
    Fields,
    /// All arguments are options.
    Options,
    /// The target is a struct literal, whose fields are read when it is first used.
    Literal,
}

/// The point at which a target's configuration becomes final.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lifecycle {
    /// The call creates the client.
    Immediate,
    /// The result can be changed until the evaluated code ends.
    Factory,
    /// The result can be changed until a method with [`MethodEffect::Build`] is called.
    Builder,
    /// Each method returns a modified copy. Only the copies that are passed on are checked.
    Immutable,
}

/// The effect of a factory or builder method on the configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MethodEffect {
    /// Sets this key to the argument.
    Set(&'static str),
    /// Overrides the given key with the object passed as the argument.
    Supply(&'static str),
    /// Sets the key in the first argument to the value in the second.
    Put,
    /// Removes the key passed as the argument.
    Remove,
    /// Adds all entries of the map passed as the argument.
    Merge,
    /// May set arbitrary keys.
    Open,
    /// Returns the configuration.
    Read,
    Build,
}

impl ClientTarget {
    /// Whether this is the sink of a job, such as Flink's `KafkaSink`.
    pub(crate) fn is_job_sink(&self) -> bool {
        self.shares_job && self.role == Role::Producer
    }

    /// Creates the target for a constructor that takes a map as its first argument.
    pub(crate) const fn new(library: &'static str, role: Role, paths: &'static [&'static str]) -> Self {
        Self {
            paths,
            role,
            library,
            client_library: ClientLibrary::Java,
            configuration: Configuration::Argument(0),
            supplied: &[],
            lifecycle: Lifecycle::Immediate,
            methods: &[],
            accessors: &[],
            selector: None,
            shares_job: false,
            client_key: |_, key| Some(key),
            conversion: Conversion::Jvm,
            defaults: &[],
            forced: &[],
            initial: &[],
            typed: None,
            implied_release: None,
        }
    }
}
