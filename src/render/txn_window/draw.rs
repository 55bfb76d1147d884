//! SVG primitives for text and lines.

use std::fmt::Write as _;

use crate::render::escape_xml;

/// The width of the figure; all lengths are in its user units.
pub(super) const WIDTH: i64 = 760;

/// The margin on each side of the figure.
pub(super) const MARGIN: i64 = 24;

/// The horizontal alignment of text relative to its position, as in SVG's `text-anchor`.
#[derive(Debug, Clone, Copy)]
pub(super) enum Anchor {
    Start,
    Middle,
    End,
}

pub(super) fn text(out: &mut String, x: i64, y: i64, class: &str, anchor: Anchor, content: &str) {
    let anchor = match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    let class = if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") };
    let _ = writeln!(
        out,
        "<text x=\"{x}\" y=\"{y}\"{class} text-anchor=\"{anchor}\">{}</text>",
        escape_xml(content)
    );
}

pub(super) fn line(out: &mut String, class: &str, from: (i64, i64), to: (i64, i64)) {
    let (x1, y1) = from;
    let (x2, y2) = to;
    let _ = writeln!(out, "<line class=\"{class}\" x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\"/>");
}
