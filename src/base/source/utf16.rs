//! Decodes UTF-16 files, such as the redirected output of Windows PowerShell 5.

use std::{
    borrow::Cow,
    io::{self, Cursor, Read},
    sync::{Arc, OnceLock},
};

use super::{BYTE_ORDER_MARK, Source, SourceInner, Text};

/// The byte order of UTF-16 text.
#[derive(Clone, Copy)]
pub(crate) enum Utf16 {
    LittleEndian,
    BigEndian,
}

impl Utf16 {
    /// Recognises UTF-16 by its byte order mark, or by four ASCII characters at the start.
    pub(crate) fn detect(bytes: &[u8]) -> Option<Self> {
        [Self::LittleEndian, Self::BigEndian].into_iter().find(|order| {
            order.has_bom(bytes)
                || order.code_units(bytes).take(4).filter(|unit| (1..128).contains(unit)).count() == 4
        })
    }

    fn has_bom(self, bytes: &[u8]) -> bool {
        self.code_units(bytes).next() == Some(0xfeff)
    }

    /// Converts a stream to UTF-8.
    pub(crate) fn reader(self, stream: impl Read) -> impl Read {
        Decoder { order: self, stream, pending: Vec::new(), text: Cursor::default() }
    }

    fn code_units(self, bytes: &[u8]) -> impl Iterator<Item = u16> {
        bytes.as_chunks().0.iter().map(move |pair| match self {
            Self::LittleEndian => u16::from_le_bytes(*pair),
            Self::BigEndian => u16::from_be_bytes(*pair),
        })
    }

    fn decode(self, bytes: &[u8]) -> String {
        char::decode_utf16(self.code_units(bytes))
            .map(|unit| unit.unwrap_or(char::REPLACEMENT_CHARACTER))
            .collect()
    }

    fn decode_file(self, bytes: &[u8]) -> String {
        self.decode(if self.has_bom(bytes) { &bytes[2..] } else { bytes })
    }
}

/// Strips the byte order mark from a file's contents, and converts them to UTF-8 if they are UTF-16.
pub(crate) fn to_utf8(bytes: &[u8]) -> Cow<'_, [u8]> {
    match Utf16::detect(bytes) {
        Some(order) => order.decode_file(bytes).into_bytes().into(),
        None => bytes.strip_prefix(BYTE_ORDER_MARK).unwrap_or(bytes).into(),
    }
}

impl Source {
    /// Converts a UTF-16 file to UTF-8, and returns any other file unchanged. A converted file cannot be
    /// written back.
    pub(crate) fn decode_utf16(self) -> Self {
        if self.utf16_original().is_some() {
            return self;
        }
        let Some(order) = Utf16::detect(self.bytes()) else { return self };

        Self(Arc::new(SourceInner {
            name: self.name().into(),
            text: Text::Utf8 { text: order.decode_file(self.bytes()), with_line_feeds: OnceLock::new() },
            checkpoints: OnceLock::new(),
            line_numbers: Box::default(),
            utf16_original: Some(self),
        }))
    }

    /// The file as it is on disk, if [`decode_utf16`](Self::decode_utf16) converted it.
    pub(crate) fn utf16_original(&self) -> Option<&Self> {
        self.0.utf16_original.as_ref()
    }
}

/// The number of bytes that a [`Decoder`] converts at a time.
const CHUNK: usize = 1 << 16;

struct Decoder<R> {
    order: Utf16,
    stream: R,
    /// The first half of a surrogate pair, carried over from the previous chunk.
    pending: Vec<u8>,
    text: Cursor<String>,
}

impl<R: Read> Read for Decoder<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.text.position() == self.text.get_ref().len() as u64 {
            let mut bytes = std::mem::take(&mut self.pending);
            let is_full = self.stream.by_ref().take(CHUNK as u64).read_to_end(&mut bytes)? == CHUNK;
            if is_full
                && matches!(self.order.code_units(&bytes[bytes.len() - 2..]).next(), Some(0xd800..0xdc00))
            {
                self.pending = bytes.split_off(bytes.len() - 2);
            }
            self.text = Cursor::new(self.order.decode(&bytes));
        }
        self.text.read(buffer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_is_decoded_across_chunks() {
        let text = format!("a{}", "😀".repeat(CHUNK));
        let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        assert!(io::read_to_string(Utf16::BigEndian.reader(&*bytes)).unwrap() == text);
    }

    #[test]
    fn non_utf16_input_is_unchanged() {
        for bytes in [&b""[..], b"\xff", b"a\0", b"\0\0\0\0\0\0\0\0", b"caf\xe9 au lait"] {
            assert_eq!(to_utf8(bytes), bytes);
        }
    }
}
