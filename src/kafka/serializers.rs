//! The settings of common serializers that a requirement may name. A client passes them on without reading them.

use super::Role;

/// Each key, with the only role whose serializers read it.
const KEYS: [(&str, Option<Role>); 16] = [
    ("apicurio.registry.auto-register", Some(Role::Producer)),
    ("apicurio.registry.url", None),
    ("auto.register.schemas", Some(Role::Producer)),
    ("basic.auth.credentials.source", None),
    ("bearer.auth.credentials.source", None),
    ("key.subject.name.strategy", None),
    ("latest.compatibility.strict", Some(Role::Producer)),
    ("normalize.schemas", Some(Role::Producer)),
    ("schema.registry.url", None),
    ("specific.avro.reader", Some(Role::Consumer)),
    ("spring.deserializer.key.delegate.class", Some(Role::Consumer)),
    ("spring.deserializer.value.delegate.class", Some(Role::Consumer)),
    ("spring.json.trusted.packages", Some(Role::Consumer)),
    ("use.latest.version", None),
    ("use.schema.id", Some(Role::Producer)),
    ("value.subject.name.strategy", None),
];

#[derive(Clone, Copy, Debug)]
pub(crate) struct SerializerKey {
    pub(crate) name: &'static str,
    role: Option<Role>,
}

impl SerializerKey {
    pub(crate) fn all() -> impl Iterator<Item = Self> + Clone {
        KEYS.into_iter().map(|(name, role)| Self { name, role })
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::all().find(|key| key.name == name)
    }

    pub(crate) fn is_read_by(self, role: Role) -> bool {
        let role = if role == Role::ShareConsumer { Role::Consumer } else { role };
        matches!(role, Role::Producer | Role::Consumer) && self.role.is_none_or(|only| only == role)
    }
}
