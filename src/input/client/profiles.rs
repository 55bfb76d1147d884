//! The profiles under which a client is in force.

use std::sync::Arc;

use crate::base::stage::Stage;

/// The profiles of a client's application. Empty for a client without an application framework.
#[derive(Clone, Default)]
pub(crate) struct Profiles {
    /// The name and the profile of each file that a config server sends only under that profile.
    pub(crate) served_files: Vec<(String, String)>,
    /// The profiles under which the client has these settings.
    pub(crate) active: Vec<String>,
    /// Whether the client has these settings if a deployment selects no profile.
    pub(crate) is_default_launch: bool,
    /// All profiles that were checked.
    pub(crate) known: Arc<[String]>,
    /// The profiles under which a conditional bean creates the client. Empty if it may do so under all.
    pub(crate) with_client: Vec<String>,
    /// The profiles under which the conditions of its bean rule the client out.
    pub(crate) without_client: Vec<String>,
    /// Whether those conditions rule the client out wherever it would have these settings.
    pub(crate) is_switched_off: bool,
    /// The profiles that were checked although no file mentions them.
    pub(crate) unmentioned: Arc<[String]>,
    /// For a client in code that reads properties: each profile, and whether it gives these settings.
    pub(crate) evaluated: Vec<(String, bool)>,
}

impl Profiles {
    /// Whether the client is in force under the profile `name`. `label` lists the profiles that it is specific to.
    /// Under a profile that was not checked, the base settings are in force.
    pub(crate) fn include(&self, name: &String, label: Option<&str>, is_in_container: bool) -> bool {
        let evaluated =
            self.evaluated.iter().filter(|(profile, _)| profile == name).map(|(_, gives)| *gives).max();
        let is_active = label.is_some_and(|names| names.split(',').any(|profile| profile == name))
            || self.active.contains(name)
            || self.with_client.contains(name);

        let is_other_stage = is_in_container
            && self.active.len() == self.known.len()
            && self.active.iter().all(|profile| Stage::of_exact_name(profile).is_early())
            && !self.active.is_empty();
        let is_base =
            matches!(label, None | Some("default")) && !self.known.contains(name) && !is_other_stage;

        !self.without_client.contains(name) && (is_active || evaluated.unwrap_or(is_base))
    }

    /// Returns the profiles to name for a client with this `label`. The label is that of the first launch with the
    /// client's settings, in which the client need not exist.
    pub(crate) fn running_example<'a>(&'a self, label: &'a str) -> Option<&'a str> {
        if !label.split(',').any(|name| self.without_client.iter().any(|other| other == name)) {
            return Some(label);
        }
        self.with_client.iter().map(String::as_str).find(|name| *name != "default")
    }

    /// Returns the profiles that the application's files or beans name, possibly more than once.
    pub(crate) fn mentioned(&self) -> impl Iterator<Item = &String> {
        let evaluated = self.evaluated.iter().map(|(name, _)| name);
        let names = self.known.iter().chain(&self.with_client).chain(evaluated);
        names.filter(|name| !self.unmentioned.contains(name))
    }
}
