//! Derives the hook's answer from the model, without any code of ackward.

use std::collections::BTreeMap;

use super::model::{Client, ClientId, Key, Kind, Layer, PROFILES, Repository, Role, Service};

/// The effect of a commit, from the least harmful.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Effect {
    Harmless,
    /// A client keeps a defect, but another setting now causes it. The line is new and the defect is old, so
    /// the finding may count as either. No loss may be reported.
    OtherCause,
    NewFinding,
    Loss,
}

/// One way to run a service.
#[derive(Clone, Copy, Debug)]
struct Environment {
    profile: Option<&'static str>,
    manifest: Option<usize>,
}

/// The settings behind a finding. A default has no value, and belongs to the lowest layer.
type Cause = Vec<(Layer, Key, Option<bool>)>;

/// The settings that a client receives in one environment.
struct Stack<'a> {
    kind: Kind,
    role: Role,
    client: &'a Client,
    /// The layers, from the highest priority.
    layers: Vec<Layer>,
}

impl<'a> Stack<'a> {
    /// Returns the settings of files and variables, and those that the client runs with. They differ if it
    /// has a factory bean.
    fn configured_and_running(service: &'a Service, id: ClientId, environment: Environment) -> [Self; 2] {
        let client = &service.clients[&id];
        let overlays = [environment.manifest.map(Layer::Manifest), environment.profile.map(Layer::Profile)];
        let configured: Vec<_> = overlays.into_iter().flatten().chain([Layer::Base]).collect();
        let running = if client.has_factory { vec![Layer::Factory] } else { configured.clone() };
        [configured, running].map(|layers| Self { kind: service.kind, role: id.0, client, layers })
    }

    fn entry(&self, key: Key) -> (Layer, Key, Option<bool>) {
        let entries =
            self.layers.iter().map(|&layer| (layer, key, self.client.settings.get(&(layer, key)).copied()));
        entries.reduce(|higher, lower| if higher.2.is_some() { higher } else { lower }).unwrap()
    }

    fn written(&self, key: Key) -> Option<bool> {
        self.entry(key).2
    }

    fn cause(&self, keys: &[Key]) -> Cause {
        keys.iter().map(|key| self.entry(*key)).collect()
    }

    /// Whether the effective value gives the guarantee. Python stands for confluent-kafka.
    fn is_strong(&self, key: Key) -> bool {
        self.written(key).unwrap_or_else(|| match key {
            Key::TransactionalId => false,
            Key::Acks | Key::Idempotence if self.is_strong(Key::TransactionalId) => true,
            Key::Acks => self.kind != Kind::Quarkus,
            Key::Idempotence => self.kind != Kind::Python && self.is_strong(Key::Acks),
            Key::Isolation => self.kind == Kind::Python,
            Key::AutoCommit => self.kind.is_framework(),
        })
    }

    fn starts(&self) -> bool {
        if self.is_strong(Key::Idempotence) {
            self.is_strong(Key::Acks)
        } else {
            !self.is_strong(Key::TransactionalId)
        }
    }

    /// Returns the warning that the settings get from an ordinary rule.
    fn warning(&self) -> Option<(&'static str, Cause)> {
        let commits_automatically = self.role == Role::Consumer && !self.is_strong(Key::AutoCommit);
        let wants_idempotence = self.kind != Kind::Python && self.written(Key::Idempotence).is_none();
        if wants_idempotence && self.written(Key::Acks) == Some(false) {
            Some(("idempotence-silently-off", self.cause(&[Key::Acks])))
        } else if commits_automatically && self.written(Key::Isolation) == Some(true) {
            Some(("read-committed-with-auto-commit", self.cause(self.role.keys())))
        } else if commits_automatically && self.kind == Kind::Quarkus {
            Some(("channel-auto-commit", self.cause(&[Key::AutoCommit])))
        } else {
            None
        }
    }
}

/// Returns the guarantee that a key decides. With these keys, `ordered` equals `idempotent`.
fn guarantee(key: Key) -> &'static str {
    match key {
        Key::Acks => "acks-all",
        Key::Idempotence => "idempotent",
        Key::TransactionalId => "transactional",
        Key::Isolation => "read-committed",
        Key::AutoCommit => "manual-commit",
    }
}

fn deployed(service: &Service, id: usize) -> Option<Environment> {
    let default = (service.kind == Kind::Quarkus).then_some("prod");
    Some(Environment { profile: service.manifests.get(&id)?.profile.or(default), manifest: Some(id) })
}

fn environments(service: &Service) -> impl Iterator<Item = Environment> {
    let profiles = [None].into_iter().chain(PROFILES.map(Some));
    let alone = profiles.map(|profile| Environment { profile, manifest: None });
    alone.chain(service.manifests.keys().filter_map(|id| deployed(service, *id)))
}

/// Whether every client starts in every environment.
pub(super) fn starts(service: &Service) -> bool {
    environments(service).all(|environment| {
        let ids = service.clients.keys();
        ids.flat_map(|id| Stack::configured_and_running(service, *id, environment))
            .all(|stack| stack.starts())
    })
}

/// Returns a client's findings with their causes.
fn findings(
    repository: &Repository,
    service: &Service,
    id: ClientId,
    environment: Environment,
) -> BTreeMap<String, Cause> {
    let mut found = BTreeMap::new();
    if !service.clients.contains_key(&id) {
        return found;
    }
    let [_, running] = Stack::configured_and_running(service, id, environment);
    found.extend(running.warning().map(|(rule, cause)| (rule.into(), cause)));
    // A container that selects no profile may be the one that the requirement means.
    let is_undecided = environment.profile.is_none()
        && environment.manifest.is_some_and(|id| service.manifests.contains_key(&id));
    let is_selected =
        is_undecided || repository.required_profile.is_none_or(|name| environment.profile == Some(name));
    for &key in id.0.keys() {
        if is_selected && repository.required.contains(&guarantee(key)) && !running.is_strong(key) {
            let follows_acks =
                key == Key::Idempotence && running.written(key).is_none() && service.kind != Kind::Python;
            let cause = running.cause(&[if follows_acks { Key::Acks } else { key }]);
            found.insert(format!("requirement-not-met {}", guarantee(key)), cause);
        }
    }
    // A property that a factory bean ignores is a mistake in its file, whichever environment loads it.
    for (&(layer, key), &value) in running.client.settings.iter().filter(|_| running.client.has_factory) {
        let in_code = running.written(key).unwrap_or(!matches!(key, Key::TransactionalId | Key::Isolation));
        if matches!(layer, Layer::Base | Layer::Profile(_)) && value != in_code {
            found.insert(format!("setting-not-passed-on {layer:?} {key:?}"), vec![(layer, key, Some(value))]);
        }
    }
    found
}

/// Whether a run without a base revision fails.
pub(super) fn has_findings(repository: &Repository) -> bool {
    repository.services.iter().any(|service| {
        environments(service).any(|environment| {
            service.clients.keys().any(|id| !findings(repository, service, *id, environment).is_empty())
        })
    })
}

/// Returns the most harmful effect of a commit, and where it occurs.
pub(super) fn effect([before, after]: &[Repository; 2]) -> (Effect, String) {
    let mut effects = vec![(Effect::Harmless, String::new())];
    for (old, new) in before.services.iter().zip(&after.services) {
        for now in environments(new) {
            // A new container is compared with its module under the same profile.
            let earlier = now.manifest.and_then(|id| deployed(old, id)).unwrap_or(now);
            for (&id, client) in &new.clients {
                let mut add = |effect, what: String| {
                    effects.push((
                        effect,
                        format!("{what}: {:?} {} of {}, {now:?}", id.0, client.name, new.name),
                    ));
                };
                let known = findings(before, old, id, earlier);
                let required = now.profile.or(now.manifest.and(before.required_profile));
                let in_module = [now.profile, required]
                    .map(|profile| findings(before, old, id, Environment { profile, manifest: None }));
                for (name, cause) in findings(after, new, id, now) {
                    match known.get(&name) {
                        _ if in_module.iter().any(|found| found.get(&name) == Some(&cause)) => {}
                        None => add(Effect::NewFinding, name),
                        Some(old) if *old == cause => {}
                        Some(_) => add(Effect::OtherCause, name),
                    }
                }
                if old.clients.contains_key(&id) {
                    let [_, was] = Stack::configured_and_running(old, id, earlier);
                    let [_, is] = Stack::configured_and_running(new, id, now);
                    for &key in id.0.keys().iter().filter(|key| was.is_strong(**key) && !is.is_strong(**key))
                    {
                        add(Effect::Loss, guarantee(key).into());
                    }
                }
            }
        }
    }
    effects.into_iter().max().unwrap()
}

/// Whether a client of a service has the guarantee of `key` without a profile or a container.
pub(super) fn has_guarantee(service: &Service, key: Key) -> bool {
    let mut ids = service.clients.keys().filter(|id| id.0.keys().contains(&key));
    ids.any(|id| has_own_guarantee(service, *id, key))
}

fn has_own_guarantee(service: &Service, id: ClientId, key: Key) -> bool {
    let plain = Environment { profile: None, manifest: None };
    Stack::configured_and_running(service, id, plain)[1].is_strong(key)
}
