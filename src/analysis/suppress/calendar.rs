//! Gives the current day, and remembers whether a result may depend on it.

use std::sync::OnceLock;

use jiff::{Timestamp, civil::Date, tz::TimeZone};

static FIRST_DAY_USED: OnceLock<Date> = OnceLock::new();

/// Whether a day has ended in UTC.
pub(super) fn is_over(day: Date) -> bool {
    let today = today();
    FIRST_DAY_USED.get_or_init(|| today);
    day < today
}

pub(crate) fn today() -> Date {
    day_at(Timestamp::now())
}

/// Returns the day on which this process first called [`is_over`], if it has.
#[cfg(feature = "system")]
pub(crate) fn first_day_used() -> Option<Date> {
    FIRST_DAY_USED.get().copied()
}

fn day_at(time: Timestamp) -> Date {
    TimeZone::UTC.to_datetime(time).date()
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn a_day_lasts_until_midnight_in_utc() {
        let day = |time: &str| day_at(time.parse().unwrap());
        assert_eq!(day("2027-03-31T23:59:59Z"), date(2027, 3, 31));
        assert_eq!(day("2027-04-01T01:00:00+02:00"), date(2027, 3, 31));
        assert_eq!(day("2027-04-01T00:00:00Z"), date(2027, 4, 1));
    }
}
