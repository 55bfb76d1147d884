//! Readable messages for YAML syntax errors.

use granit_parser::ErrorKind;

/// Returns a readable message for a YAML syntax error. Rare errors keep the parser's message.
pub(super) fn error_message(kind: &ErrorKind) -> String {
    let text = match kind {
        ErrorKind::SimpleKeyExpected | ErrorKind::InvalidSimpleKey => "expected a key followed by a colon",
        ErrorKind::ExpectedBlockMappingKey => "expected a key with the same indentation as the keys above",
        ErrorKind::MappingValueNotAllowed | ErrorKind::InvalidColonPlacement => {
            "unexpected key (a value that contains `: ` needs quotes)"
        }
        ErrorKind::InvalidIndentation
        | ErrorKind::ExpectedBlockSequenceEntry
        | ErrorKind::InvalidBlockScalarIndent
        | ErrorKind::InvalidFlowScalarIndent
        | ErrorKind::InvalidQuotedScalarIndent
        | ErrorKind::MappingKeyNotAllowed => "inconsistent indentation",
        ErrorKind::TabAtBlockScalarStart
        | ErrorKind::TabInBlockIndentation
        | ErrorKind::TabInIndentation
        | ErrorKind::TabNotAllowed => "YAML does not allow tabs for indentation",
        ErrorKind::UnclosedQuotedScalar => "the quotes are not closed",
        ErrorKind::InvalidTrailingSingleQuotedScalar | ErrorKind::InvalidTrailingDoubleQuotedScalar => {
            "unexpected text after the closing quote"
        }
        ErrorKind::ExpectedFlowMappingSeparator | ErrorKind::ExpectedFlowSequenceSeparator => "missing comma",
        ErrorKind::UnknownQuotedScalarEscape => "invalid escape sequence in double quotes",
        ErrorKind::UnclosedFlowCollection { open } => return format!("`{open}` is not closed"),
        ErrorKind::UnexpectedCharacter { character } => {
            return format!("an unquoted value cannot start with `{}`", character.escape_default());
        }
        _ => return kind.to_string(),
    };
    text.to_owned()
}
