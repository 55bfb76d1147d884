//! Generates a repository and edits it.

use std::collections::{BTreeMap, BTreeSet};

use proptest::{
    prelude::*,
    strategy::ValueTree,
    test_runner::{RngSeed, TestRunner},
};

use super::{
    expected::starts,
    model::{Client, Format, Key, Kind, Layer, Manifest, PROFILES, Repository, Role, Service},
    render::files,
};

/// A kind of edit. Edits are applied in this order, so a client or manifest that is added after a deletion
/// takes over the free id: the files cannot tell a replacement from a rename.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Edit {
    DeleteClient,
    DeleteFactory,
    DeleteProfile,
    DeleteManifest,
    AddClient,
    AddFactory,
    AddProfile,
    AddManifest,
    Weaken,
    Strengthen,
    DeleteSetting,
    SwitchProfile,
    RenameClient,
    RenameService,
    RenameManifest,
    MoveClient,
    MoveService,
    Reorder,
    ChangeFormat,
    ChangeManifestFormat,
    Comment,
    Unrelated,
}

impl Edit {
    pub(super) const ALL: [Self; 22] = [
        Self::DeleteClient,
        Self::DeleteFactory,
        Self::DeleteProfile,
        Self::DeleteManifest,
        Self::AddClient,
        Self::AddFactory,
        Self::AddProfile,
        Self::AddManifest,
        Self::Weaken,
        Self::Strengthen,
        Self::DeleteSetting,
        Self::SwitchProfile,
        Self::RenameClient,
        Self::RenameService,
        Self::RenameManifest,
        Self::MoveClient,
        Self::MoveService,
        Self::Reorder,
        Self::ChangeFormat,
        Self::ChangeManifestFormat,
        Self::Comment,
        Self::Unrelated,
    ];
}

const FORMATS: [Format; 3] = [Format::Properties, Format::Yaml, Format::SingleYaml];

/// A commit to check.
pub(super) struct Case {
    /// Each edit with the kind of service that it changed.
    pub(super) edits: Vec<(Edit, Kind)>,
    /// The repository before and after the edits.
    pub(super) revisions: [Repository; 2],
}

impl Case {
    /// Generates a case. Consecutive seeds go through all kinds of edit.
    pub(super) fn new(seed: usize) -> Self {
        let config = ProptestConfig { rng_seed: RngSeed::Fixed(seed as u64), ..ProptestConfig::default() };
        let mut generator = Generator { runner: TestRunner::new(config), names: 0 };
        let other = generator.one_of(&Edit::ALL);
        let mut edits = vec![Edit::ALL[seed % Edit::ALL.len()]];
        edits.extend(generator.one_of(&[None, Some(Edit::Weaken), Some(other)]));
        edits.sort();
        (0..10_000).find_map(|_| generator.case(&edits)).expect("a repository to which the edits apply")
    }
}

struct Generator {
    runner: TestRunner,
    names: usize,
}

impl Generator {
    fn below(&mut self, limit: usize) -> usize {
        (0..limit).new_tree(&mut self.runner).unwrap().current()
    }

    fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }

    fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut items: Vec<_> = items.into_iter().collect();
        (!items.is_empty()).then(|| items.swap_remove(self.below(items.len())))
    }

    /// Returns an unused name, which may sort before or after the others.
    fn name(&mut self) -> String {
        self.names += 1;
        format!("{}{}", self.one_of(&["audit", "books", "ledger", "orders", "pay", "stock"]), self.names)
    }

    fn profile(&mut self) -> Option<&'static str> {
        PROFILES.get(self.below(PROFILES.len() + 1)).copied()
    }

    /// Returns `None` if an edit changes no file or keeps a client from starting.
    fn case(&mut self, edits: &[Edit]) -> Option<Case> {
        self.names = 0;
        let before = Repository {
            services: (0..2 + self.below(2)).map(|_| self.service()).collect(),
            required: self.one_of::<&[&str]>(&[
                &[],
                &[],
                &["idempotent", "read-committed"],
                &["acks-all", "manual-commit"],
            ]),
            required_profile: self.one_of(&[None, None, Some("prod")]),
            readme: self.name(),
        };
        let (mut after, mut applied) = (before.clone(), Vec::new());
        for &edit in edits {
            let unedited = files(&after);
            // Two edits usually meet in one service.
            let service = &mut after.services[usize::from(self.below(8) == 0)];
            self.apply(edit, service).filter(|()| starts(service))?;
            applied.push((edit, service.kind));
            if edit == Edit::Unrelated {
                after.readme = self.name();
            }
            if files(&after) == unedited {
                return None;
            }
        }
        Some(Case { edits: applied, revisions: [before, after] })
    }

    fn service(&mut self) -> Service {
        let name = self.name();
        let mut service = Service {
            kind: self.one_of(&Kind::ALL),
            directory: name.clone(),
            name,
            clients: BTreeMap::new(),
            profiles: BTreeSet::new(),
            manifests: BTreeMap::new(),
            format: self.one_of(&FORMATS),
            is_reversed: false,
            comments: 0,
        };
        for (edit, attempts) in [
            (Edit::AddClient, 2 + self.below(3)),
            (Edit::AddFactory, self.below(2)),
            (Edit::AddProfile, self.below(3)),
            (Edit::AddManifest, self.below(3)),
        ] {
            for _ in 0..attempts {
                let mut edited = service.clone();
                if self.apply(edit, &mut edited).is_some() && starts(&edited) {
                    service = edited;
                }
            }
        }
        service
    }

    /// Writes random settings to a layer of a client.
    fn configure(&mut self, client: &mut Client, role: Role, layer: Layer) {
        let odds = if matches!(layer, Layer::Base | Layer::Factory) { 2 } else { 3 };
        for &key in role.keys() {
            if self.below(odds) == 0 {
                set(client, layer, key, self.below(2) == 0);
            }
        }
    }

    fn configure_all(&mut self, service: &mut Service, layer: Layer) {
        for ((role, _), client) in &mut service.clients {
            self.configure(client, *role, layer);
        }
    }

    fn add_client(&mut self, service: &mut Service) -> Option<()> {
        let role = self.one_of(&[Role::Producer, Role::Consumer]);
        let limit = if service.kind == Kind::Spring { 1 } else { 4 };
        let id = (0..limit).map(|number| (role, number)).find(|id| !service.clients.contains_key(id))?;
        let mut client = Client {
            name: self.name(),
            unit: self.one_of(&["Events", "Events", "Jobs"]).into(),
            topic: self.name(),
            has_factory: false,
            settings: BTreeMap::new(),
        };
        self.configure(&mut client, role, Layer::Base);
        service.clients.insert(id, client);
        Some(())
    }

    /// Returns `None` if the edit does not apply to the service.
    fn apply(&mut self, edit: Edit, service: &mut Service) -> Option<()> {
        match edit {
            Edit::AddFactory if service.kind != Kind::Spring => return None,
            Edit::AddProfile | Edit::AddManifest if !service.kind.is_framework() => return None,
            Edit::DeleteClient => {
                let id = *self.pick(service.clients.keys())?;
                service.clients.remove(&id);
            }
            Edit::DeleteFactory => self.pick(service.clients.values_mut())?.remove_factory(),
            Edit::DeleteProfile => service.remove_layer(Layer::Profile(self.pick(service.profiles.clone())?)),
            Edit::DeleteManifest => {
                service.remove_layer(Layer::Manifest(*self.pick(service.manifests.keys())?));
            }
            Edit::AddClient => self.add_client(service)?,
            Edit::AddFactory => {
                let (id, client) =
                    self.pick(service.clients.iter_mut().filter(|(_, client)| !client.has_factory))?;
                client.has_factory = true;
                self.configure(client, id.0, Layer::Factory);
            }
            Edit::AddProfile => {
                let name = self.pick(PROFILES.into_iter().filter(|name| !service.profiles.contains(name)))?;
                service.profiles.insert(name);
                self.configure_all(service, Layer::Profile(name));
            }
            Edit::AddManifest => {
                let id = (0..4).find(|id| !service.manifests.contains_key(id))?;
                let manifest =
                    Manifest { name: self.name(), is_compose: self.below(2) == 0, profile: self.profile() };
                service.manifests.insert(id, manifest);
                self.configure_all(service, Layer::Manifest(id));
            }
            Edit::Weaken | Edit::Strengthen => {
                let layers = service.overlays().into_iter().chain([Layer::Base]);
                let (id, client) = self.pick(&mut service.clients)?;
                let layer = self.pick(layers.chain(client.has_factory.then_some(Layer::Factory)))?;
                set(client, layer, self.one_of(id.0.keys()), edit == Edit::Strengthen);
            }
            Edit::DeleteSetting => {
                let client = self.pick(service.clients.values_mut())?;
                let setting = *self.pick(client.settings.keys())?;
                client.settings.remove(&setting);
            }
            Edit::SwitchProfile => self.pick(service.manifests.values_mut())?.profile = self.profile(),
            Edit::RenameClient => self.pick(service.clients.values_mut())?.name = self.name(),
            Edit::RenameService => service.name = self.name(),
            Edit::RenameManifest => self.pick(service.manifests.values_mut())?.name = self.name(),
            Edit::MoveClient => {
                self.pick(service.clients.values_mut())?.unit =
                    self.one_of(&["Archive", "Events", "Jobs"]).into();
            }
            Edit::MoveService => service.directory = format!("services/{}", self.name()),
            Edit::Reorder => service.is_reversed ^= true,
            Edit::ChangeFormat => service.format = self.one_of(&FORMATS),
            Edit::ChangeManifestFormat => self.pick(service.manifests.values_mut())?.is_compose ^= true,
            Edit::Comment => service.comments += 1,
            Edit::Unrelated => {}
        }
        Some(())
    }
}

/// Writes a setting. A transactional id has no weak value, so it is removed instead.
fn set(client: &mut Client, layer: Layer, key: Key, is_strong: bool) {
    if key == Key::TransactionalId && !is_strong {
        client.settings.remove(&(layer, key));
    } else {
        client.settings.insert((layer, key), is_strong);
    }
}
