//! The presets in release order, for gating behaviour on a minimum preset.

/// Identifies a preset, so that code can enable a feature from that preset on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Edition {
    V2026_1,
    V2026_2,
    V2026_3,
    V2026_4,
    V2026_5,
    V2026_6,
    V2027_1,
    V2027_2,
    V2027_3,
    V2027_4,
}
