//! What code has to say in a rule's sentences.

/// Declares the arguments: the name in a template, and what stands there.
macro_rules! arguments {
    ($($variant:ident = $name:literal, $meaning:literal;)*) => {
        /// What the code of a rule, or a refusal, puts into its sentences.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub(crate) enum Argument {
            $(#[doc = $meaning] $variant,)*
        }

        impl Argument {
            /// Every argument.
            pub(crate) const ALL: &'static [Self] = &[$(Self::$variant),*];

            /// The name in a template.
            pub(crate) const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// What stands there.
            pub(crate) const fn meaning(self) -> &'static str {
                match self {
                    $(Self::$variant => $meaning,)*
                }
            }
        }
    };
}

arguments! {
    Key = "key", "the key that it is about, as the file writes it";
    Value = "value", "its value, as the file writes it";
    Part = "part", "the part of the text that is at fault: an address, a class, a comment";
    Accepted = "accepted", "what the key takes";
    Meant = "meant", "what was surely meant instead: a key, a class, a word";
    Limit = "limit", "the number that the value is held against";
    Keys = "keys", "the keys that it is about, where those are several";
    OtherKey = "other-key", "a key that the first one depends on";
    Settings = "settings", "the settings that it is about or that contradict it, with their values";
    Owner = "owner", "whose key it is, or what does not start";
    Release = "release", "the first or the last release that has the key";
    Client = "client", "the client that a framework makes";
    Instead = "instead", "what a framework does in place of what is written";
    Guarantee = "guarantee", "the value of processing.guarantee";
    Provider = "provider", "the name of a config provider";
    Module = "module", "the class of a login module, without its package";
    Mechanisms = "mechanisms", "the SASL mechanisms that a login module serves";
    Path = "path", "the path of a key or trust store, or of another file";
    Fault = "fault", "what the reader of the text says is wrong with it";
    Given = "given", "what stands where one value belongs: a list, a map";
    Character = "character", "the name of a character that is not seen";
    Earlier = "earlier", "the value that an earlier line gives to the same key";
    Line = "line", "the number of that line";
    Rule = "rule", "the id of a rule, or several";
    Worker = "worker", "what the worker's file says, or its default";
    Exception = "exception", "the exception of a start-up failure, which is appended to the message";
    OtherCauses = "other-causes", "a clause with the further causes of the problem, or nothing";
    Remedy = "remedy", "the changes that remove every cause";
    Word = "word", "the word that a comment says to ackward";
}
