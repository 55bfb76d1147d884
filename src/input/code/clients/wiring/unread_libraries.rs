//! Finds the Kafka libraries from outside the project that a module uses. Their starters often define factory beans.

use crate::{
    base::sort::sorted_unique,
    input::{
        code::{build::declares_import, clients::annotations::jvm_files_mentioning, module::Module},
        search::{SearchScope, Subject, search},
    },
    kafka::Role,
};

struct LibraryRoles(Vec<Role>);

/// Returns the roles of the clients that a Spring module imports from such a library.
pub(super) fn roles_of_unread_libraries(module: &Module<'_>) -> Vec<Role> {
    if module.files_mentioning("springframework").is_empty() {
        return Vec::new();
    }

    let roles = module.files.cached(module.root, || {
        let files = jvm_files_mentioning(module, "kafka");
        let signs =
            files.iter().flat_map(|file| search(&file.source, "", SearchScope::BesideCodeReader, &[]));
        LibraryRoles(sorted_unique(signs.filter_map(|sign| {
            let Subject::Use(used) = sign.subject else { return None };
            let is_unread =
                used.library.is_none() && !declares_import(&used.package, module.root, module.files);
            if is_unread { sign.role } else { None }
        })))
    });
    roles.0.clone()
}
