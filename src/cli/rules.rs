//! `ackward rules`: lists the rules.

use clap::{Args, ValueEnum};

use super::{CliError, Status, Terminal, report_file::OutputArgs};
use crate::{
    analysis::rule::{self, Rule, RuleSet},
    engine::notices::Notices,
    render::{
        rule::{write_list, write_list_json},
        rule_reference,
    },
};

#[derive(Args, Debug)]
pub struct RulesArgs {
    /// List only rules whose id or title contains this text, or a group such as group:security
    #[arg(value_name = "TEXT")]
    text: Option<String>,

    /// Output format; list prints one id per line, and markdown the full entries
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    format: RulesFormat,

    #[command(flatten)]
    output: OutputArgs,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, ValueEnum)]
enum RulesFormat {
    #[default]
    Text,
    List,
    Json,
    Markdown,
}

/// Prints the matching rules, ordered by id.
pub(super) fn run(args: &RulesArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    args.output.redirect([], terminal)?;

    let text = args.text.as_deref().unwrap_or_default().to_lowercase();
    let is_match =
        |rule: &&'static Rule| rule.id.contains(&text) || rule.title.to_lowercase().contains(&text);
    let rules: Vec<&Rule> = match RuleSet::named(&text) {
        Some(group) if text.starts_with("group:") => group.iter().collect(),
        _ => rule::rules().iter().filter(is_match).collect(),
    };

    let style = terminal.style;
    match args.format {
        RulesFormat::Text if rules.is_empty() => terminal.note(&format!("no rule matches `{text}`")),
        RulesFormat::Text => write_list(&rules, style, terminal.out())?,
        RulesFormat::List => rules.iter().try_for_each(|rule| writeln!(terminal.out(), "{}", rule.id))?,
        RulesFormat::Markdown => rule_reference::write(&rules, terminal.out())?,
        RulesFormat::Json => write_list_json(&rules, terminal.out())?,
    }
    Ok(Status::Clean)
}
