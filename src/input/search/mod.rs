//! Searches any text file for signs of Kafka clients, without knowing its format.
//!
//! Readers never know every format and library, so a pass must not depend on them. This search uses only words,
//! brackets and indentation. The engine then compares the signs with the clients that the readers found.
//!
//! A file's text goes in, and a list of `Sign`s comes out. Read `whole_file` first: it removes the `comments`, builds the
//! `outline` of the lines, and runs the searches that apply to the file.
//!
//! | Module | Finds |
//! |---|---|
//! | `settings` | delivery settings, broker addresses, connector classes and bindings |
//! | `any_setting` | the lines that set any Kafka setting, for a comparison |
//! | `assignments` | the lines that set a name which its caller gives |
//! | `access` | whether the code around a key reads it, writes it or only names it |
//! | `lookups` | the lines that read a key, or name a JAAS file |
//! | `connections` | the containers of a file, and its addresses, groups and topics |
//! | `replicas` | the replication settings of topics and clusters |
//! | `value_readers` | the values that charts, templates and Terraform modules read |
//! | `signatures` | the clients of the known `tools`, such as log shippers |
//! | `uses` | code that uses a client from another package, with `imports` and `libraries` |
//! | `dependencies` | Kafka libraries in build files |

pub(crate) mod access;
#[cfg(feature = "system")]
pub(crate) mod any_setting;
mod assignments;
mod comments;
#[cfg(feature = "system")]
pub(crate) mod connections;
#[cfg(feature = "system")]
mod constants;
mod dependencies;
mod imports;
mod libraries;
mod local_values;
pub(crate) mod lookups;
mod names;
mod occurrence;
mod outline;
#[cfg(feature = "system")]
pub(crate) mod replicas;
mod scope;
mod settings;
mod signatures;
mod tools;
mod types;
mod uses;
#[cfg(feature = "system")]
pub(crate) mod value_readers;
mod weak;
mod whole_file;

#[cfg(all(test, feature = "system"))]
pub(crate) use self::occurrence::for_each_name;
pub(crate) use self::{
    assignments::{Assignment, AssignmentSearch, SETTERS, find_assignments},
    comments::{code_with, has_outside_comments, without_comments},
    dependencies::is_camel_component,
    libraries::Support,
    local_values::only_configures_tests,
    names::{guarantee_key, has_client_prefix, has_client_settings, mentions, squash, tuning_key, words},
    outline::{Line, Outline, Section},
    scope::{HAS_TRIGGER_ONCE_DECODED, has_trigger, is_documentation, is_searched, is_worth_searching},
    tools::is_not_a_client,
    types::{LibraryUse, Sign, Spelling, Subject},
    weak::{Weakening, literal, strong_value},
    whole_file::{SearchScope, search},
};
#[cfg(feature = "system")]
pub(crate) use self::{constants::written_keys, scope::HAS_TRIGGER};
