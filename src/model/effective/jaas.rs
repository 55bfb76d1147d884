//! Parses `sasl.jaas.config` like `org.apache.kafka.common.security.JaasConfig`, which uses a
//! `java.io.StreamTokenizer`.

/// A login module of a JAAS value.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct JaasModule {
    /// The class name of the login module.
    pub(super) class: String,
    /// The module's options, as names and values.
    pub(super) options: Vec<(String, String)>,
}

/// The reason why a client rejects a JAAS value.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum JaasError {
    /// A number or symbol appears instead of the control flag.
    FlagNotAWord,
    /// Any other syntax error.
    Other,
}

/// Parses a JAAS value, which must contain exactly one login module.
pub(super) fn parse(text: &str) -> Result<JaasModule, JaasError> {
    let mut tokens = JaasTokenizer { chars: text.chars().collect(), position: 0 };
    let mut modules = Vec::new();
    while let Some(token) = tokens.next() {
        modules.push(parse_module(token, &mut tokens)?);
    }
    match modules.pop() {
        Some(module) if modules.is_empty() => Ok(module),
        _ => Err(JaasError::Other),
    }
}

fn parse_module(first: JaasToken, tokens: &mut JaasTokenizer) -> Result<JaasModule, JaasError> {
    let class = first.into_text();
    let flag = tokens.next().ok_or(JaasError::Other)?.into_text().ok_or(JaasError::FlagNotAWord)?;
    if !["REQUIRED", "REQUISITE", "SUFFICIENT", "OPTIONAL"].contains(&flag.to_uppercase().as_str()) {
        return Err(JaasError::Other);
    }
    let options = parse_options(tokens).ok_or(JaasError::Other)?;
    Ok(JaasModule { class: class.ok_or(JaasError::Other)?, options })
}

fn parse_options(tokens: &mut JaasTokenizer) -> Option<Vec<(String, String)>> {
    let mut options = Vec::new();
    loop {
        match tokens.next()? {
            JaasToken::Symbol(';') => return Some(options),
            name => {
                let name = name.into_text().unwrap_or_default();
                if tokens.next()? != JaasToken::Symbol('=') {
                    return None;
                }
                options.push((name, tokens.next()?.into_text()?));
            }
        }
    }
}

#[derive(Debug, PartialEq, Eq)]
enum JaasToken {
    /// A word or a quoted string.
    Text(String),
    /// A number, which has no text.
    Number,
    /// Any other character.
    Symbol(char),
}

impl JaasToken {
    fn into_text(self) -> Option<String> {
        match self {
            Self::Text(text) => Some(text),
            Self::Number | Self::Symbol(_) => None,
        }
    }
}

/// A port of `StreamTokenizer` with `//` and `/* */` comments enabled, and `-`, `_` and `$` as word
/// characters.
struct JaasTokenizer {
    chars: Vec<char>,
    position: usize,
}

impl JaasTokenizer {
    fn peek(&self) -> Option<char> {
        self.chars.get(self.position).copied()
    }

    fn next(&mut self) -> Option<JaasToken> {
        loop {
            let char = self.peek()?;
            self.position += 1;
            match char {
                '\0'..=' ' => {}
                '0'..='9' | '.' | '-' => return Some(self.read_number(char)),
                '"' | '\'' => return Some(JaasToken::Text(self.read_quoted(char))),
                '/' => self.skip_comment(),
                letter if is_letter(letter) => return Some(JaasToken::Text(self.read_word())),
                _ => return Some(JaasToken::Symbol(char)),
            }
        }
    }

    /// Reads a word whose first letter was just consumed.
    fn read_word(&mut self) -> String {
        let start = self.position - 1;
        while self.peek().is_some_and(|char| is_letter(char) || is_digit(char)) {
            self.position += 1;
        }
        self.chars[start..self.position].iter().collect()
    }

    /// Reads a number. A lone `-` is a symbol.
    fn read_number(&mut self, first: char) -> JaasToken {
        if first == '-' && !self.peek().is_some_and(|char| char == '.' || char.is_ascii_digit()) {
            return JaasToken::Symbol('-');
        }
        let mut dot = first == '.';
        while let Some(char) = self.peek() {
            if char.is_ascii_digit() || (char == '.' && !dot) {
                dot |= char == '.';
                self.position += 1;
            } else {
                break;
            }
        }
        JaasToken::Number
    }

    /// Skips a comment, up to `*/` or the end of the line. Any `/` starts a comment.
    fn skip_comment(&mut self) {
        if self.peek() == Some('*') {
            self.position += 1;
            while self.position < self.chars.len() {
                if self.chars[self.position] == '*' && self.chars.get(self.position + 1) == Some(&'/') {
                    self.position += 2;
                    return;
                }
                self.position += 1;
            }
        } else {
            while self.peek().is_some_and(|char| char != '\n' && char != '\r') {
                self.position += 1;
            }
        }
    }

    /// Reads a quoted string, which ends at the closing quote or the end of the line.
    fn read_quoted(&mut self, quote: char) -> String {
        let mut text = String::new();
        while let Some(char) = self.peek() {
            if char == '\n' || char == '\r' {
                break;
            }
            self.position += 1;
            if char == quote {
                break;
            }
            match char {
                '\\' => text.extend(self.read_escape()),
                _ => text.push(char),
            }
        }
        text
    }

    fn read_escape(&mut self) -> Option<char> {
        let char = self.peek()?;
        self.position += 1;
        let Some(first) = char.to_digit(8) else {
            return Some(match char {
                'a' => '\x07',
                'b' => '\x08',
                'f' => '\x0C',
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'v' => '\x0B',
                other => other,
            });
        };

        // An octal escape has up to three digits, and is at most `\377`.
        let mut value = first;
        let max_extra_digits = if first <= 3 { 2 } else { 1 };
        for _ in 0..max_extra_digits {
            let Some(digit) = self.peek().and_then(|char| char.to_digit(8)) else { break };
            value = value * 8 + digit;
            self.position += 1;
        }
        char::from_u32(value)
    }
}

const fn is_digit(char: char) -> bool {
    char.is_ascii_digit() || matches!(char, '.' | '-')
}

const fn is_letter(char: char) -> bool {
    char.is_ascii_alphabetic() || matches!(char, '-' | '_' | '$') || char as u32 >= 160
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_module_with_options() {
        let module = parse("org.x.Plain required username=\"a b\" password='it''s' ;");
        assert_eq!(
            module,
            Err(JaasError::Other),
            "two quoted texts side by side are no value and a name without ="
        );
        let module = parse("org.x.Plain REQUIRED user_name=\"a \\\"b\" flag=true;").expect("a module");
        assert_eq!(module.class, "org.x.Plain");
        assert_eq!(module.options, [("user_name".into(), "a \"b".into()), ("flag".into(), "true".into())]);
    }

    #[test]
    fn rejects_the_same_values_as_the_client() {
        for text in [
            "",
            "a",
            "a required",
            "a required username=\"x\"",
            "a maybe;",
            "a required password=123;",
            "a required username;",
            "KafkaClient { a required; };",
            "a required; b required;",
            "a required path=/etc/x;",
            "\"a required;\"",
            "a required u=${x};",
        ] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
