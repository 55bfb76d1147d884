//! Decides whether a line reaches the clients of a module.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::owner::{Owner, includes};
use crate::{
    base::source::{Source, Span},
    input::{
        assembly::Files,
        layout::is_source_code,
        search::{Section, Sign, Subject},
    },
    kafka::key,
};

/// The reason why a line reaches a module, or why it does not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reach {
    /// The line's owner is the module, encloses it, runs its code or is on its class path.
    Owner,
    /// The line names no service, so it is for every module that reads the name.
    EveryReader,
    /// Its job matches no module by name, and may still run this one.
    UnknownJob,
    /// It is for an image of another name, which may still be built from this code.
    OtherImage,
    /// It is for an application that a config server serves, and that has no code here.
    OtherApplication,
    OtherModule,
    /// The module is not known to read the name.
    NotRead,
}

impl Reach {
    pub(crate) const fn is_reached(self) -> bool {
        matches!(self, Self::Owner | Self::EveryReader | Self::UnknownJob)
    }
}

/// The known readers of the name that a line sets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Readers {
    /// The module in question does.
    Module,
    /// Every application of a framework does.
    Framework,
    /// It only looks like a setting, so at most its owner does.
    Owner,
    /// Code configures its own client, and a worker is no part of a module.
    Nobody,
}

/// A line that sets a name, with its owner.
pub(crate) struct OwnedLine {
    pub(crate) owner: Arc<Owner>,
    file: PathBuf,
    readers: Readers,
    has_image: bool,
    is_timeout: bool,
    /// Whether it gives a weak value to a framework's key.
    weakens_framework: bool,
}

impl OwnedLine {
    /// Returns a line whose name the module in question reads.
    pub(crate) fn of_read_name(source: &Source, span: Span, section: &Section, files: &Files) -> Self {
        let owner = Owner::of(source, span, section, files);
        let file = files.path(source);
        let has_image = section.has_literal_image;
        Self { owner, file, readers: Readers::Module, has_image, is_timeout: false, weakens_framework: false }
    }

    /// Returns a line that was found by its own words.
    pub(crate) fn of(sign: &Sign, source: &Source, files: &Files) -> Self {
        let line = Self::of_read_name(source, sign.span, &sign.section, files);
        let Subject::Setting { key, spelling, weakening, .. } = &sign.subject else {
            return Self { readers: Readers::Nobody, ..line };
        };

        let readers = if source.text(sign.span).starts_with("CONNECT_") {
            Readers::Nobody
        } else if spelling.is_of_framework() {
            Readers::Framework
        } else if is_source_code(source.file_name()) {
            Readers::Nobody
        } else {
            Readers::Owner
        };
        Self {
            readers,
            is_timeout: *key == key::TRANSACTION_TIMEOUT_MS.name(),
            weakens_framework: weakening.is_some() && spelling.is_of_framework(),
            ..line
        }
    }

    pub(crate) fn reach(&self, module: &Path, files: &Files) -> Reach {
        let reach = self.find_reach(module, files);
        log::debug!("{}: reach of a line to {}: {reach:?}", self.file.display(), module.display());
        reach
    }

    fn find_reach(&self, module: &Path, files: &Files) -> Reach {
        let is_read = self.readers == Readers::Module;
        let owners = match &*self.owner {
            Owner::OtherService if self.has_image => return Reach::OtherImage,
            Owner::OtherService => return Reach::OtherApplication,
            _ if self.readers == Readers::Nobody => return Reach::NotRead,
            Owner::Unspecified if self.readers != Readers::Owner => return Reach::EveryReader,
            // A saved window must see each timeout that its client may get.
            Owner::UnknownName if is_read || self.is_timeout => return Reach::UnknownJob,
            Owner::Unspecified | Owner::UnknownName => return Reach::NotRead,
            Owner::Modules(owners) => owners,
        };
        let owns = |owner: &PathBuf| {
            if owner == module || includes(owner, module, files) {
                return true;
            }
            // A library's resources are on the class path of its users.
            if self.file.starts_with(owner.join("src")) {
                return includes(module, owner, files);
            }
            module.starts_with(owner)
        };
        if owners.iter().any(owns) { Reach::Owner } else { Reach::OtherModule }
    }

    /// Whether the line has a weak value for a framework, and does not say for which service.
    pub(crate) fn weakens_every_application(&self) -> bool {
        self.weakens_framework && *self.owner == Owner::Unspecified
    }
}
