//! Renders the message templates of a rule as single lines without secrets.

use std::borrow::Cow;

pub(super) use super::display::{display_key, display_keys, display_value};
use super::{
    client_context::ClientContext,
    definition::{Argument, KeyRef, MessagePiece, MessageTemplate, Rule, Variant},
};
use crate::{
    analysis::finding::{Advice, Edit, FileId, Finding, Fix, Message, Opening, Related, Removal, Statement},
    base::{source::FileSpan, version::Family},
    input::client::Correction,
    kafka::{KeyId, Value},
};

/// The start of a template that gives its cause as a premise.
const PREMISE: &str = "with ";

/// The values that a rule's code supplies for its templates and its fix.
#[derive(Clone, Default, Debug)]
pub(crate) struct Details {
    /// The variant of the message, if the rule has several.
    pub variant: Option<Variant>,
    /// The arguments of the templates, with secrets already hidden.
    pub arguments: Vec<(Argument, String)>,
    /// The edits of the fix.
    pub edits: Vec<Edit>,
    /// A related setting that is not one of the finding's keys, so that baselines ignore it.
    pub cause: Option<KeyRef>,
    /// The settings that take effect if the user follows the help.
    pub corrections: Vec<Correction>,
    /// The key whose line an argument of the help advises removing.
    pub removed_key: Option<KeyId>,
}

impl Details {
    /// Creates details with only template arguments.
    pub(crate) fn new<const N: usize>(arguments: [(Argument, String); N]) -> Self {
        Self { arguments: arguments.into(), ..Self::default() }
    }

    /// Adds the exception of a start-up failure, which is appended to the message.
    pub(super) fn with_exception(mut self, exception: &str) -> Self {
        self.arguments.push((Argument::Exception, exception.to_owned()));
        self
    }

    /// Returns the value of a template argument, or `None` if the rule's code did not supply it.
    pub(super) fn argument(&self, argument: Argument) -> Option<&str> {
        self.arguments.iter().find(|(supplied, _)| *supplied == argument).map(|(_, text)| text.as_str())
    }
}

/// Defines the methods that `ClientProblem` and `FindingBuilder` share. Each has a `details` field and a `grade`
/// method.
macro_rules! shared_builder_methods {
    () => {
        pub(super) fn grade_if(self, condition: bool, severity: Severity, outcome: Outcome) -> Self {
            if condition { self.grade(severity, outcome) } else { self }
        }

        /// Selects a variant of the rule's messages.
        pub(super) fn variant(mut self, variant: Variant) -> Self {
            self.details.variant = Some(variant);
            self
        }

        /// Sets an argument of the rule's message templates. The caller must redact secrets.
        pub(super) fn arg(mut self, argument: Argument, text: impl Display) -> Self {
            self.details.arguments.push((argument, text.to_string()));
            self
        }
    };
}
pub(super) use shared_builder_methods;

/// The rendered message, label and help of a finding, with its related locations and its fix.
#[derive(Clone, PartialEq, Eq, Default)]
pub(super) struct Rendered {
    pub(super) message: Message,
    pub(super) label: Option<Cow<'static, str>>,
    pub(super) advice: Advice,
    pub(super) related: Vec<Related>,
    pub(super) fix: Option<Fix>,
    pub(super) corrections: Vec<Correction>,
}

impl Rendered {
    /// Renders a rule's texts. `cx` is `None` for a rule about a whole file.
    pub(super) fn of(rule: &Rule, details: &Details, cx: Option<&ClientContext<'_>>) -> Self {
        let texts = &rule.texts;
        let family = cx.map_or(Family::Java, |cx| cx.own.effective.version.family());

        let message = sentence_for_family(texts.other_message, family)
            .unwrap_or(texts.message)
            .for_variant(details.variant);
        debug_assert!(message.is_some(), "{} has no message for {:?}", rule.id, details.variant);
        let mut statement = message.map_or_default(|template| render_statement(template, details, cx));
        if let Some(exception) = details.argument(Argument::Exception).filter(|name| !name.is_empty()) {
            statement.text = format!("{} ({exception})", statement.text);
        }

        let if_started = texts.message_if_started.and_then(|sentence| sentence.for_variant(details.variant));

        let help = sentence_for_family(texts.other_help, family).or(texts.help);
        let help = template_if_complete(help, details)
            .or_else(|| template_if_complete(texts.help_otherwise, details));
        let fix = match rule.fix {
            Some(recipe) if !details.edits.is_empty() => {
                let action = render_optional(texts.fix_title, details, cx).unwrap_or_default();
                Some(Fix::new(recipe.safe, action, details.edits.clone()))
            }
            _ => None,
        };

        Self {
            message: Message::from(statement)
                .or_if_started(if_started.map(|template| render_statement(template, details, cx))),
            label: render_optional(texts.label, details, cx),
            advice: help.map_or_default(|help| render_advice(help, details, cx)),
            related: Vec::new(),
            fix,
            corrections: details.corrections.clone(),
        }
    }

    /// Returns a finding of `rule` that has these texts, but no keys or releases.
    pub(super) fn into_finding(self, rule: &Rule, file: FileId, at: Option<FileSpan>) -> Finding {
        let Self { message, label, advice, related, fix, corrections } = self;
        Finding {
            at,
            message,
            label,
            related,
            fix,
            advice,
            corrections,
            ..Finding::new(rule.id, rule.severity, rule.outcome, file)
        }
    }
}

/// Renders the template of a message. Only the template's own text can end the opening, so no value can move that.
fn render_statement(
    template: &[MessagePiece],
    details: &Details,
    cx: Option<&ClientContext<'_>>,
) -> Statement {
    let render_until = |end: &str| {
        template.iter().enumerate().find_map(|(index, piece)| {
            let MessagePiece::Text(text) = piece else { return None };
            let (last, _) = text.split_once(end)?;
            Some(render(&template[..index], details, cx).into_owned() + last)
        })
    };
    let premise = match template.first() {
        Some(MessagePiece::Text(text)) if text.starts_with(PREMISE) => render_until(", "),
        _ => None,
    };
    let opening = match premise {
        Some(words) => Some(Opening::Premise(words[PREMISE.len()..].into())),
        None => render_until(" ").map(Opening::Subject),
    };
    Statement { text: render(template, details, cx).into_owned(), opening }
}

fn render_advice(help: &[MessagePiece], details: &Details, cx: Option<&ClientContext<'_>>) -> Advice {
    let mut alternatives = help.splitn(2, |piece| *piece == MessagePiece::OptOut);
    let [remedy, opt_out] =
        [alternatives.next(), alternatives.next()].map(|part| Some(render(part?, details, cx).into()));

    let removal = help.iter().enumerate().find_map(|(index, piece)| {
        let MessagePiece::Removal(key) = piece else { return None };
        let supplied = match help.get(index + 1) {
            Some(MessagePiece::Argument(argument)) => details.argument(*argument).and_then(KeyId::named),
            _ => None,
        };
        Some(key.or(supplied).map_or(Removal::ReportedLine, Removal::Key))
    });
    Advice {
        remedy,
        opt_out,
        removal: details.removed_key.map(Removal::Key).or(removal),
        ..Advice::default()
    }
}

/// Selects the wording for a non-Java client family. The variants of `sentence` are tried in order: the
/// family's name, `go`, then `default`.
fn sentence_for_family(sentence: Option<MessageTemplate>, family: Family) -> Option<MessageTemplate> {
    if family == Family::Java {
        return None;
    }
    let sentence = sentence?;

    let names = [Some(family.name()), family.is_go().then_some("go"), Some("default")];
    let mut variants = names.into_iter().flatten().filter_map(Variant::named);
    variants.find_map(|variant| sentence.for_variant(Some(variant))).map(MessageTemplate::One)
}

/// Renders an optional template. Returns `None` if there is no template or one of its arguments is
/// unavailable.
pub(super) fn render_optional(
    sentence: Option<MessageTemplate>,
    details: &Details,
    cx: Option<&ClientContext<'_>>,
) -> Option<Cow<'static, str>> {
    Some(render(template_if_complete(sentence, details)?, details, cx))
}

/// Returns the template of the variant in `details`, unless one of its arguments is unavailable.
fn template_if_complete(
    sentence: Option<MessageTemplate>,
    details: &Details,
) -> Option<&'static [MessagePiece]> {
    let text = sentence?.for_variant(details.variant)?;
    let is_known = |piece: &MessagePiece| match piece {
        MessagePiece::Argument(argument) => details.argument(*argument).is_some_and(|text| !text.is_empty()),
        _ => true,
    };
    text.iter().all(is_known).then_some(text)
}

/// Renders a template.
pub(super) fn render(
    template: &[MessagePiece],
    details: &Details,
    cx: Option<&ClientContext<'_>>,
) -> Cow<'static, str> {
    if let [MessagePiece::Text(text)] = *template {
        return text.into();
    }

    let mut text = String::new();
    for piece in template {
        match *piece {
            MessagePiece::Text(piece) => text.push_str(piece),
            MessagePiece::OptOut | MessagePiece::Removal(_) => {}
            MessagePiece::Value(key) => {
                text.push_str(&cx.map_or_default(|cx| format_effective_value(cx, key)));
            }
            MessagePiece::Written(key) => {
                text.push_str(&cx.map_or_default(|cx| format_raw_value(cx, KeyRef::Own(key))));
            }
            MessagePiece::Argument(argument) => {
                let supplied = details.argument(argument);
                debug_assert!(
                    supplied.is_some(),
                    "the code of the rule does not say {argument:?}: {template:?}"
                );
                text.push_str(supplied.unwrap_or_default());
            }
        }
    }

    // A run can keep thousands of findings.
    text.shrink_to_fit();
    text.into()
}

fn format_effective_value(cx: &ClientContext<'_>, key: KeyRef) -> String {
    if let Some((_, setting)) = cx.setting(key) {
        return display_value(setting.definition.key.name(), &setting.display_value());
    }
    cx.value(key).as_deref().map_or_default(Value::to_string)
}

fn format_raw_value(cx: &ClientContext<'_>, key: KeyRef) -> String {
    cx.raw_value(key).map_or_else(
        || format_effective_value(cx, key),
        |text| display_value(key.key().map_or("", KeyId::name), text),
    )
}
