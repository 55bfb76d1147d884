//! Rewords reasons for the outputs that people read. JSON and CSV keep the released text.

/// Each released phrase, and its replacement. A phrase comes before any shorter one that it contains.
const PHRASES: [(&str, &str); 6] = [
    (" was not read: ", " was not checked: "),
    ("a file that is missing or unreadable", "a file that could not be read from this module"),
    ("its role is unknown", "no setting shows whether it is a producer or a consumer"),
    (" client settings in source code are read", " code is only checked"),
    (" client settings in source code", " client in code that ackward cannot analyse"),
    ("[pipeline.transaction] lacks ", "neither the files nor [pipeline.transaction] give a known "),
];

pub(crate) fn for_people(text: &str) -> String {
    PHRASES.iter().fold(text.into(), |text, (released, plain)| text.replace(released, plain))
}
