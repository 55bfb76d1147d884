//! Sizes every transactional client of a scope for the report of `guarantees`.

use super::options::Sizing;
use crate::{
    analysis::rows::ListedClient,
    engine::{
        check::queries::listing::Listing,
        notices::NoNotices,
        request::{brokers::Brokers, scope::Scope},
        window::{Overview, SizingError},
    },
};

/// The transaction window of one client, or the reason why it has none.
pub(crate) struct ClientWindow {
    pub(crate) client: ListedClient,
    pub(crate) overview: Result<Overview, String>,
}

/// Returns a window for each transactional client and each of its pipelines.
pub(crate) fn client_windows(scope: &Scope, profiles: &[String]) -> Result<Vec<ClientWindow>, SizingError> {
    let sizing = Sizing {
        here: scope.here.clone(),
        config: scope.config.clone(),
        isolated: scope.isolated,
        ..Sizing::default()
    };
    let listing = Listing::of_scope(scope, &Brokers::default(), &mut NoNotices)?;
    let survey = sizing.survey_listing(&listing, &mut sizing.sizer(profiles)?)?;
    let sized = survey.clients.iter().map(|client| ClientWindow {
        client: client.listed.clone(),
        overview: Overview::of(&client.listed, &client.queries).map_err(|error| error.to_string()),
    });
    let failed = survey.failures.iter().flat_map(|(clients, error)| {
        clients.iter().map(|client| ClientWindow { client: client.clone(), overview: Err(error.to_string()) })
    });
    Ok(sized.chain(failed).collect())
}
