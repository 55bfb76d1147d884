//! The named arguments that code supplies to a rule's message templates.

/// Declares the `Argument` enum from each argument's template name and description.
macro_rules! arguments {
    ($($variant:ident = $name:literal, $meaning:literal;)*) => {
        /// A message template argument, supplied by a native rule or a start-up failure.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub enum Argument {
            $(#[doc = $meaning] $variant,)*
        }

        impl Argument {
            /// Every argument.
            pub(crate) const ALL: &'static [Self] = &[$(Self::$variant),*];

            /// Returns the argument's name in templates.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// Returns the description of the argument for the rule schema.
            pub(crate) const fn meaning(self) -> &'static str {
                match self {
                    $(Self::$variant => $meaning,)*
                }
            }
        }
    };
}

arguments! {
    Key = "key", "the key that the finding is about, as written in the file";
    Value = "value", "the key's value, as written in the file";
    Part = "part", "the invalid part of the text: an address, a class, a comment";
    Accepted = "accepted", "the values that the key accepts";
    Meant = "meant", "the suggested replacement: a key, a class, a word";
    Limit = "limit", "the number that the value is compared with";
    Keys = "keys", "the keys that the finding is about, if there are several";
    OtherKey = "other-key", "a key that the first one depends on";
    Settings = "settings", "the relevant or conflicting settings, with their values";
    Owner = "owner", "the component that the key belongs to, or that fails to start";
    Release = "release", "the first or the last release that has the key";
    Client = "client", "the client that a framework creates";
    Instead = "instead", "the behaviour that a framework uses instead of the configured one";
    Guarantee = "guarantee", "the value of processing.guarantee";
    Provider = "provider", "the name of a config provider";
    Module = "module", "the class of a login module, without its package";
    Mechanisms = "mechanisms", "the SASL mechanisms that a login module supports";
    Path = "path", "the path of a key or trust store, or of another file";
    Fault = "fault", "the parser's error message";
    Given = "given", "the structure found in place of a single value: a list, a map";
    Character = "character", "the name of an invisible character";
    Earlier = "earlier", "the value that an earlier line gives to the same key";
    Line = "line", "the number of the earlier line";
    Rule = "rule", "the id of a rule, or several";
    Worker = "worker", "the worker's configured or default value";
    Exception = "exception", "the exception of a start-up failure, which is appended to the message";
    OtherCauses = "other-causes", "a clause with the further causes of the problem, or nothing";
    Remedy = "remedy", "the changes that remove every cause";
    Word = "word", "the directive in an ackward comment";
}
