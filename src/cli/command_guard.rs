//! Keeps a path or a key from starting a line with `::`, which GitHub Actions takes for a command.

use std::io::{self, Write};

/// A writer that turns a leading `::` into `:\:`. It works on finished lines, because wrapping decides how they start.
pub(super) struct CommandGuard {
    pub(super) stream: Box<dyn Write>,
    position: Position,
}

#[derive(Clone, Copy)]
enum Position {
    /// The runner skips indentation.
    Indentation,
    AfterColon,
    Inside,
}

impl CommandGuard {
    pub(super) fn new(stream: impl Write + 'static) -> Self {
        Self { stream: Box::new(stream), position: Position::Indentation }
    }
}

impl Write for CommandGuard {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut start = 0;
        for (index, byte) in bytes.iter().enumerate() {
            self.position = match (self.position, byte) {
                (_, b'\n' | b'\r') | (Position::Indentation, b' ' | b'\t') => Position::Indentation,
                (Position::Indentation, b':') => Position::AfterColon,
                (Position::AfterColon, b':') => {
                    self.stream.write_all(&[&bytes[start..index], b"\\"].concat())?;
                    start = index;
                    Position::Inside
                }
                _ => Position::Inside,
            };
        }
        self.stream.write_all(&bytes[start..]).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}
