//! One cell of the list of clients: the proved and the written answer for a guarantee.

use crate::{
    base::{source::Span, version::VersionSet},
    kafka::DeliveryGuarantee,
    model::resolve::{ClientConfig, GuaranteeStatus, ResolvedClient},
};

/// The status of one guarantee of a client, across all of the client's releases.
#[derive(Clone, Debug)]
pub(crate) struct ListedGuarantee {
    pub(crate) guarantee: DeliveryGuarantee,
    pub(crate) answer: GuaranteeStatus,
    /// The releases on which the guarantee definitely does not hold.
    pub(crate) lacking_on: VersionSet,
    /// The path, span and line of the entry that determines the guarantee.
    pub(crate) location: Option<(String, Span, usize)>,
    /// The answer if the outside sources set nothing. `None` if the client has none.
    written: Option<Box<Self>>,
    /// The written answer without the client's overrides. `None` if it has none.
    own: Option<Box<Self>>,
    /// The `no` that a written value gives by itself, if even the written answer is unknown.
    visible: Option<Box<Self>>,
}

/// The two answers of a cell. `None` is unknown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Answers {
    pub(crate) proved: Option<bool>,
    /// The answer if the sources outside the repository set nothing.
    pub(crate) written: Option<bool>,
}

impl Answers {
    /// Returns the written answer, if it is the only known one.
    pub(crate) fn only_written(self) -> Option<bool> {
        if self.proved.is_none() { self.written } else { None }
    }
}

impl ListedGuarantee {
    /// Creates the cell of `client`. `written` is the same client without its outside sources, if it has any.
    pub(super) fn new(
        guarantee: DeliveryGuarantee,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
        written: Option<&ResolvedClient<'_>>,
    ) -> Self {
        let mut cell = Self::of(guarantee, client);
        cell.written = written.map(|written| Self::of(guarantee, written).into());
        if cell.as_written().answer.holds.is_none() {
            cell.own = Self::own(guarantee, config, client).map(Box::new);
            let known_part = config.resolve_known_settings(client.inner, client.effective.version).pop();
            let visible = known_part.map(|known_part| Self::of(guarantee, &known_part));
            cell.visible = visible.filter(Self::is_written_no).map(Box::new);
        }
        cell
    }

    fn own(
        guarantee: DeliveryGuarantee,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
    ) -> Option<Self> {
        Some(Self::of(
            guarantee,
            &config.without_overrides()?.resolve_client(client.inner, client.effective.version)?,
        ))
    }

    fn of(guarantee: DeliveryGuarantee, client: &ResolvedClient<'_>) -> Self {
        let answer = client.guarantee_status(guarantee);
        let overriding =
            client.deciding_overrides(Some(guarantee), &answer).first().map(|line| line.at.clone());
        let place = overriding.or_else(|| Some(client.configured.entry(answer.entry?).location()));
        let location = place.map(|at| (at.source.name().to_owned(), at.span, at.line()));
        let lacking_on =
            (answer.holds == Some(false)).then_some(client.effective.version).into_iter().collect();
        Self { guarantee, answer, lacking_on, location, written: None, own: None, visible: None }
    }

    /// Returns the cell with the written answer. It differs from this one only if the proved answer is unknown.
    pub(crate) fn as_written(&self) -> &Self {
        match &self.written {
            Some(written) if self.answer.holds.is_none() => written,
            _ => self,
        }
    }

    /// Returns the written answer as it would be without overrides, so that those cannot hide a change.
    pub(crate) fn without_overrides(&self) -> &Self {
        self.own.as_deref().unwrap_or(self.as_written())
    }

    /// Returns the cell whose line takes the guarantee away unless unread settings override it.
    pub(crate) fn weak_value(&self) -> Option<&Self> {
        Some(self.as_written()).filter(|cell| cell.is_written_no()).or(self.visible.as_deref())
    }

    fn is_written_no(&self) -> bool {
        self.answer.holds == Some(false) && self.location.is_some()
    }

    /// Calls `change` with this cell and with those of its other answers.
    pub(crate) fn for_each_answer(&mut self, change: &mut impl FnMut(&mut Self)) {
        change(self);
        for other in self.written.iter_mut().chain(&mut self.own).chain(&mut self.visible) {
            change(other);
        }
    }

    /// Keeps only what is also true of `other`. If an answer differs, `scope` is appended to its reason.
    pub(super) fn merge(&mut self, other: Self, scope: &str) {
        let weak = self.weak_value().or(other.weak_value()).map(Self::without_other_answers);
        let merged = |answer: fn(&Self) -> &Self| {
            let mut cell = answer(self).without_other_answers();
            cell.merge_answer(answer(&other).without_other_answers(), scope);
            Box::new(cell)
        };
        let written = (self.written.is_some() || other.written.is_some()).then(|| merged(Self::as_written));
        let without_overrides =
            (self.own.is_some() || other.own.is_some()).then(|| merged(Self::without_overrides));

        self.merge_answer(other, scope);
        self.written = written;
        self.own = without_overrides;
        self.visible = weak.map(Box::new);
    }

    fn merge_answer(&mut self, mut other: Self, scope: &str) {
        let lacking_on = self.lacking_on.union(other.lacking_on);
        if self.answer.holds != other.answer.holds {
            // Take the reason from the unknown answer if there is one, and otherwise from the answer that does not
            // hold.
            if other.answer.holds < self.answer.holds {
                std::mem::swap(self, &mut other);
            }
            if self.answer.holds.take().is_some() {
                self.answer.set_reason(format!("{} {scope}", self.answer.because));
            }
        }
        self.lacking_on = lacking_on;
    }

    fn without_other_answers(&self) -> Self {
        Self { written: None, own: None, visible: None, ..self.clone() }
    }

    /// Merges in the same client on another release. An answer that differs between releases becomes unknown.
    pub(super) fn add_release(
        &mut self,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
        written: Option<&ResolvedClient<'_>>,
    ) {
        let holds = client.guarantee_status(self.guarantee).holds;
        let release = VersionSet::one(client.effective.version);
        if holds == Some(false) {
            self.lacking_on = self.lacking_on.union(release);
        }
        if self.answer.holds.is_some() && holds != self.answer.holds {
            self.answer.holds = None;
            self.answer.set_reason(format!("it differs on {}", release.format_with_library()));
        }

        if let Some(cell) = &mut self.written
            && let Some(written) = written
        {
            cell.add_release(config, written, None);
        }
        if let Some(cell) = &mut self.own
            && let Some(other) = Self::own(self.guarantee, config, client)
        {
            cell.merge_answer(other, "on some releases");
        }
    }
}
