//! The files and declared clients that may be checked together.

use std::{
    collections::{BTreeMap, HashSet},
    ops::Deref,
};

use crate::{
    analysis::finding::ClientId,
    engine::load::loaded::{LoadedFile, with_ids},
    input::client::DeclaredClient,
    kafka::Role,
};

/// A checked file, or one of the declared clients that are listed under it.
#[derive(Clone, Copy)]
pub(super) struct Member<'a> {
    pub(super) id: ClientId,
    pub(super) file: &'a LoadedFile,
    role: Option<Role>,
}

impl Deref for Member<'_> {
    type Target = LoadedFile;

    fn deref(&self) -> &LoadedFile {
        self.file
    }
}

impl<'a> Member<'a> {
    /// Returns each member under the name of its file, or of each of its own files, sorted by that name.
    pub(super) fn by_name(files: &'a [LoadedFile]) -> Vec<(&'a str, Self)> {
        let mut members = Vec::new();
        for (file_id, file) in with_ids(files).filter(|(_, file)| file.is_checked()) {
            for part in 0..if file.is_declared { file.parts().len() } else { 1 } {
                let member = Self { id: ClientId { file: file_id, part }, file, role: file.plain_role(part) };
                match member.declared() {
                    Some(declared) => {
                        members.extend(declared.own_files().map(|source| (source.name(), member)));
                    }
                    None => members.push((file.name(), member)),
                }
            }
        }
        members.sort_by_key(|(name, _)| *name);
        members
    }

    /// Returns the members that run in each environment. One without environments runs in all.
    pub(super) fn by_environment(members: Vec<Self>) -> Vec<Vec<Self>> {
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        let mut general = Vec::new();
        let mut seen = HashSet::new();
        for member in members.into_iter().filter(|member| seen.insert(member.id)) {
            match member.declared() {
                Some(client) if client.environments[0].alternatives != ["default"] => {
                    for environment in &client.environments {
                        groups.entry(&environment.name).or_default().push(member);
                    }
                }
                _ => general.push(member),
            }
        }

        if groups.is_empty() {
            return vec![general];
        }
        groups.into_values().map(|specific| [specific, general.clone()].concat()).collect()
    }

    fn declared(self) -> Option<&'a DeclaredClient> {
        self.file.part(self.id).declared()
    }

    pub(super) const fn role(self) -> Option<Role> {
        self.role
    }

    /// Returns the member with its role even if it is not for the Java client, whose files alone the rules compare.
    pub(super) fn in_any_library(self) -> Self {
        Self { role: self.file.role_in_any_library(self.id.part), ..self }
    }

    pub(super) fn with_part(self, part: usize) -> Self {
        Self { id: ClientId { part, ..self.id }, file: self.file, role: self.file.plain_role(part) }
    }

    /// Returns the name of the file, or of a declared client's first own file, without its directory.
    pub(super) fn file_name(self) -> &'a str {
        self.declared()
            .and_then(|client| client.own_files().next())
            .unwrap_or(self.file.parsed.source())
            .file_name()
    }

    pub(super) fn value(self, name: &str) -> Option<&'a str> {
        let client = self.file.client(self.id);
        let settings = client.classification.views.first()?.settings(client.client);
        settings.filter(|(key, _)| *key == name).last().map(|(_, entry)| entry.marked_value())
    }
}
