//! Renders borderless tables that fit the output width.

use comfy_table::{Cell, ColumnConstraint, ContentArrangement, Table, Width, presets};
use textwrap::core::display_width;

use super::{TextStyle, escaped};

/// Renders a table with a header row. Cells may have several lines, and are escaped.
///
/// If the table is too wide, cells wrap between words. A word that is too long for its column gets its own
/// line: above the row if it is the name in the first column, below the row if it fills another cell, and
/// otherwise between the neighbouring words.
pub fn table<const N: usize>(
    style: TextStyle,
    heading: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    render(style, heading, rows, Overflow::Wrap)
}

/// Renders a table like [`table`], but wraps no cell. One that is too long for its column gets the whole width below its
/// row, after its heading.
pub(super) fn unwrapped_table<const N: usize>(
    style: TextStyle,
    heading: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    render(style, heading, rows, Overflow::MoveBelow)
}

/// The place for a cell of several words that is too long for its column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Overflow {
    Wrap,
    MoveBelow,
}

impl Overflow {
    /// Returns the width that a long value leaves to each further column.
    const fn reserved_width(self) -> usize {
        match self {
            Self::Wrap => MIN_WIDTH,
            Self::MoveBelow => "default since 3.0.0".len(),
        }
    }
}

fn render<const N: usize>(
    style: TextStyle,
    heading: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
    long_cells: Overflow,
) -> String {
    let may_wrap = |line: &str| long_cells == Overflow::Wrap && line.contains(' ');
    let rows: Vec<[String; N]> = rows
        .into_iter()
        .map(|row| row.map(|text| text.split('\n').map(escaped).collect::<Vec<_>>().join("\n")))
        .collect();

    // Outside the first column, only the lines that cannot wrap must stay unbroken.
    let longest = |rows: &[[String; N]], column: usize, max_width: usize| {
        let lines = rows.iter().flat_map(|row| row[column].split('\n'));
        let widths = lines.filter(|line| column == 0 || !may_wrap(line)).map(display_width);
        let widest = widths.filter(|width| *width <= max_width).max().unwrap_or_default();
        widest.max(display_width(heading[column]))
    };

    // Do not wrap the first column, provided that it leaves room for the others.
    let name_width = longest(&rows, 0, style.width * 11 / 20);
    let reserved = name_width + N * PADDING + N.saturating_sub(2) * long_cells.reserved_width();
    let cell_limit = style.width.saturating_sub(reserved).max(MIN_WIDTH);
    let middle_width: usize = (1..N - 1).map(|column| longest(&rows, column, cell_limit)).sum();
    let room = style.width.saturating_sub(name_width + middle_width + N * PADDING).max(MIN_WIDTH);
    let last_limit = if long_cells == Overflow::Wrap { room.min(cell_limit) } else { room };
    let max_width = |column: usize| {
        if column == 0 {
            name_width
        } else if column == N - 1 {
            last_limit
        } else {
            cell_limit
        }
    };

    // Markers stand in for long words during the layout, so that those words are never broken.
    let mut long_words = Vec::new();
    let rows: Vec<[String; N]> = rows
        .into_iter()
        .map(|row| {
            std::array::from_fn(|column| {
                let word_limit = if column == 0 { cell_limit } else { max_width(column) };
                let text = row[column].clone();
                if may_wrap(&text) { replace_long_words(text, word_limit, &mut long_words) } else { text }
            })
        })
        .collect();

    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Dynamic);
    table.set_width(u16::try_from(style.width).unwrap_or(u16::MAX));
    let cells = heading.map(Cell::new);
    #[cfg(feature = "system")]
    let cells = dim_header(&mut table, style, cells);
    table.set_header(cells);

    // A cell that cannot wrap to fit its column moves to a line above or below its row.
    let mut overflow = Vec::new();
    for row in &rows {
        let mut moved_cells = Vec::new();
        let cells: [String; N] = std::array::from_fn(|column| {
            let text = &row[column];
            let fits =
                text.split('\n').all(|line| may_wrap(line) || display_width(line) <= max_width(column));
            if fits {
                return text.clone();
            }
            let is_labelled = column > 0 && long_cells == Overflow::MoveBelow;
            moved_cells.push((
                column == 0,
                if is_labelled { label_cell(heading[column], text, style) } else { text.clone() },
            ));
            OVERFLOW_MARKER.to_string()
        });
        table.add_row(cells);
        if !moved_cells.is_empty() {
            overflow.push(moved_cells);
        }
    }

    let widths: Vec<usize> =
        (0..N).map(|column| longest(&rows, column, max_width(column)) + PADDING).collect();
    let is_room = widths.iter().sum::<usize>() <= style.width;
    for (index, (column, width)) in table.column_iter_mut().zip(widths).enumerate() {
        let width = Width::Fixed(u16::try_from(width).unwrap_or(u16::MAX));
        if index == 0 {
            column.set_constraint(ColumnConstraint::Absolute(width));
        } else if is_room {
            column.set_constraint(ColumnConstraint::LowerBoundary(width));
        }
    }

    let lines = table.lines().map(|line| restore_long_words(line, &long_words));
    insert_overflow_lines(lines, overflow)
}

/// Returns a cell after its heading, for the lines below its row.
fn label_cell(heading: &str, text: &str, style: TextStyle) -> String {
    let options = textwrap::Options::new(style.width.saturating_sub(BELOW_INDENT.len()))
        .subsequent_indent("  ")
        .word_separator(textwrap::WordSeparator::AsciiSpace)
        .word_splitter(textwrap::WordSplitter::NoHyphenation)
        .break_words(false);
    textwrap::fill(&format!("{heading}: {}", text.replace('\n', " ")), options)
}

/// The indent of a cell that is moved below its row.
const BELOW_INDENT: &str = "     ";

/// The number of spaces around a cell.
const PADDING: usize = 2;

/// The minimum column width.
const MIN_WIDTH: usize = 12;

/// The placeholder for a cell whose text is moved to a separate line.
const OVERFLOW_MARKER: char = '\u{e000}';

/// The first private-use code point for the markers that replace overlong words.
const MARKER_BASE: u32 = 0xf_0000;

/// Replaces each overlong word in a multi-word cell with a marker on its own line, and stores the word in
/// `long`.
fn replace_long_words(text: String, max_width: usize, long: &mut Vec<String>) -> String {
    let is_long = |word: &str| display_width(word) > max_width;
    if !text.split('\n').any(|line| line.contains(' ') && line.split(' ').any(is_long)) {
        return text;
    }

    let mut lines = vec![String::new()];
    for line in text.split('\n') {
        for word in line.split(' ') {
            let marker =
                char::from_u32(MARKER_BASE + u32::try_from(long.len()).unwrap_or(u32::MAX - MARKER_BASE));
            match (marker, lines.last_mut()) {
                (Some(marker), _) if is_long(word) => {
                    long.push(word.to_owned());
                    lines.extend([marker.to_string(), String::new()]);
                }
                (_, Some(last)) => {
                    last.push_str(if last.is_empty() { "" } else { " " });
                    last.push_str(word);
                }
                (_, None) => {}
            }
        }
        lines.push(String::new());
    }

    lines.retain(|line| !line.is_empty());
    lines.join("\n")
}

/// Replaces the markers in a line with the original words.
fn restore_long_words(line: String, long: &[String]) -> String {
    let word = |char: char| long.get(usize::try_from(u32::from(char).checked_sub(MARKER_BASE)?).ok()?);
    if !line.chars().any(|char| word(char).is_some()) {
        return line;
    }
    line.chars().map(|char| word(char).cloned().unwrap_or_else(|| char.to_string())).collect()
}

/// Inserts the text of overflowing cells above or below their rows.
fn insert_overflow_lines(lines: impl Iterator<Item = String>, overflow: Vec<Vec<(bool, String)>>) -> String {
    let mut overflow = overflow.into_iter();
    let mut text: Vec<String> = Vec::new();
    let mut below: Vec<String> = Vec::new();
    for line in lines {
        // A line with a non-blank first column starts a new row.
        if !line.starts_with("  ") {
            text.append(&mut below);
        }
        if line.contains(OVERFLOW_MARKER) {
            for (is_name, long) in overflow.next().into_iter().flatten() {
                let (lines, indent) = if is_name { (&mut text, " ") } else { (&mut below, BELOW_INDENT) };
                lines.extend(long.split('\n').map(|line| format!("{indent}{line}")));
            }
        }
        text.push(line.replace(OVERFLOW_MARKER, " ").trim_end().to_owned());
    }
    text.append(&mut below);
    text.join("\n")
}

/// Dims the header cells if colour is enabled.
#[cfg(feature = "system")]
fn dim_header<const N: usize>(table: &mut Table, style: TextStyle, heading: [Cell; N]) -> [Cell; N] {
    if style.color {
        table.enforce_styling();
        return heading.map(|cell| cell.add_attribute(comfy_table::Attribute::Dim));
    }
    table.force_no_tty();
    heading
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_fits_the_output_width() {
        let rows = [["acks".to_owned(), "a b ".repeat(60)], ["linger.ms".to_owned(), "\u{1b}[0m".to_owned()]];
        let output = table(TextStyle { color: false, width: 60 }, ["key", "value"], rows);
        assert!(output.lines().all(|line| line.chars().count() <= 60), "{output}");
        assert!(output.starts_with(" key        value\n acks       a b"), "{output}");
        assert!(output.ends_with("\\u001b[0m"), "{output}");
    }

    #[test]
    fn a_class_name_among_other_words_is_never_broken() {
        let class = format!("com.example.{}.Partitioner", "billing".repeat(8));
        let message = format!("there is no class of the name {class}: remove the line");
        let output = table(
            TextStyle { color: false, width: 60 },
            ["", "what", "since"],
            [["refused".to_owned(), message, "4.0.0".to_owned()]],
        );
        let lines: Vec<&str> = output.lines().map(str::trim).collect();
        assert_eq!(lines[lines.len() - 2..], [&format!("{class}:"), "remove the line"], "{output}");
    }

    #[test]
    fn a_class_name_is_never_broken() {
        let class = format!("com.example.{}.Partitioner", "billing".repeat(8));
        let key = "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms";
        let rows =
            [["partitioner.class", &class, "line 2"], [key, "10000", "default"], ["acks", "-1", "line 3"]];
        let output = table(
            TextStyle { color: false, width: 60 },
            ["key", "runs with", "from"],
            rows.map(|row| row.map(str::to_owned)),
        );
        let lines: Vec<&str> = output.lines().collect();
        assert_eq!(
            lines[1].split_whitespace().collect::<Vec<_>>(),
            ["partitioner.class", "line", "2"],
            "{output}"
        );
        assert_eq!(lines[2..4], [format!("     {class}"), format!(" {key}")], "{output}");
        assert_eq!(lines[4].split_whitespace().collect::<Vec<_>>(), ["10000", "default"], "{output}");
        assert_eq!(lines.len(), 6, "{output}");
    }
}
