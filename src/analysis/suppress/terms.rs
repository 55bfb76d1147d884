//! The reason for an exception, and the day on which it ends.

use jiff::civil::Date;

use super::calendar::is_over;

/// The start of a reason that gives a last day.
const UNTIL: &str = "until=";

/// The reason and the last day of an exception.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Terms {
    pub(crate) reason: Option<String>,
    /// The last day, in UTC, on which the exception covers its findings.
    pub(crate) until: Option<Date>,
}

impl Terms {
    /// Parses a text such as `until=2027-03-31 migrating`. The error is the word that is not a date.
    pub(crate) fn parse(text: &str) -> Result<Self, &str> {
        let text = without_separators(text);
        let (until, reason) = match text.strip_prefix(UNTIL) {
            Some(rest) => {
                let (word, reason) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
                let date = word.trim_end_matches([',', '.', ':', ';']).parse().or(Err(word))?;
                (Some(date), without_separators(reason))
            }
            None => (None, text),
        };
        Ok(Self { reason: (!reason.is_empty()).then(|| reason.to_owned()), until })
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.until.is_some_and(is_over)
    }

    /// Returns the remark for a finding that the exception no longer covers.
    pub(crate) fn describe_end(&self) -> Option<String> {
        let day = self.until?;
        self.has_ended().then(|| format!("its exception ended on {day}"))
    }
}

fn without_separators(text: &str) -> &str {
    text.trim_matches(|c: char| c.is_whitespace() || matches!(c, ':' | '-' | '–' | '—'))
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn only_the_start_of_a_reason_gives_a_date() {
        let terms = |reason: Option<&str>, until| Ok(Terms { reason: reason.map(str::to_owned), until });
        let day = Some(date(2027, 3, 31));
        assert_eq!(Terms::parse(" - until=2027-03-31: migrating"), terms(Some("migrating"), day));
        assert_eq!(Terms::parse("until=2027-03-31"), terms(None, day));
        for text in ["until 2020-01-31", "kept until=2020-01-31"] {
            assert_eq!(Terms::parse(text), terms(Some(text), None));
        }
        assert_eq!(Terms::parse("until=2027-02-30 migrating"), Err("2027-02-30"));
        assert_eq!(Terms::parse("until= 2027-03-31"), Err(""));
    }
}
