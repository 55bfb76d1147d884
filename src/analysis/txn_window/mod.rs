//! Computes the transaction window: the range of suitable values for `transaction.timeout.ms`, and the cost
//! of each.
//!
//! A timeout must be long enough for the slowest transaction to commit (the floor). It must also be short
//! enough that the broker accepts it and that an abandoned transaction does not block consumers for too long
//! (the ceiling). The floor is the sum of the commit interval, the commit latency and the restart time. The
//! ceiling follows from the visibility limit and the broker's settings.
//!
//! ```
//! use ackward::txn_window::{
//!     headroom::Headroom,
//!     inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, Inputs},
//!     inverse::Extremes,
//!     millis::Millis,
//!     window::Window,
//! };
//!
//! let inputs = Inputs {
//!     commit_interval: Millis::seconds(30),
//!     commit_latency: Millis::seconds(12),
//!     restart: Millis::seconds(180),
//!     visibility: Some(Millis::seconds(480)),
//!     sweep: DEFAULT_SWEEP,
//!     broker_max: DEFAULT_BROKER_MAX,
//!     headroom: Headroom::DEFAULT,
//! };
//! inputs.validate()?;
//!
//! let window = Window::of(&inputs);
//! assert_eq!(window.floor, Millis::seconds(222));
//! assert_eq!(window.ceiling, Millis::seconds(470));
//! assert_eq!(window.recommended, Some(Millis::seconds(450)));
//!
//! let critical_commit_interval = Extremes::of(&inputs).commit_interval;
//! assert_eq!(critical_commit_interval, Some(Millis::seconds(43)));
//! # Ok::<(), ackward::txn_window::inputs::InputError>(())
//! ```

pub(crate) mod advice;
pub mod answer;
pub mod assessment;
pub mod decimal;
pub mod driver;
pub mod headroom;
pub mod inputs;
pub(crate) mod interruption;
pub mod inverse;
pub(crate) mod keys;
pub mod latencies;
pub(crate) mod measurements;
pub mod millis;
pub mod note;
pub(crate) mod pause;
pub mod poll;
pub mod quantity;
pub mod remedy;
pub mod request;
pub(crate) mod retries;
pub mod sources;
pub mod vary;
pub mod warnings;
pub mod window;

#[cfg(test)]
pub(crate) mod testing;
