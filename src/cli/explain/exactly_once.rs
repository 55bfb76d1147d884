//! Answers whether the clients in the files have the three settings that exactly-once needs.

use super::{answer::audience, args::ExplainArgs};
use crate::{
    analysis::{
        rows::{ListedClient, deciding_lines::STREAMS_SWITCH},
        rule::PROCESSING_MODES,
        symptom::{Audience, Exposure, Statement, Subject},
    },
    base::sort::sorted_unique,
    cli::{CliError, Terminal, reading::build_scope},
    engine::{check::queries::inspection::inspect_clients, request::scope::Overrides},
    input::{client::RiskyChange, layout::is_source_code},
    kafka::DeliveryGuarantee,
    model::resolve::ResolvedClient,
    render::symptom::write_section,
};

const SETTINGS: [(DeliveryGuarantee, &str); 3] = [
    (DeliveryGuarantee::Transactional, "transactional.id on the producer"),
    (DeliveryGuarantee::ReadCommitted, "isolation.level=read_committed on every consumer of the output"),
    (DeliveryGuarantee::ManualCommit, "enable.auto.commit=false on the consumer of the input"),
];

/// The duties of the code, which no setting provides, with the tags of [`crate::analysis::symptom::Audience`].
const DUTIES: [&str; 7] = [
    "[unless spring, streams, connect, flink, quarkus] Send the records between the start and the commit of a transaction, and abort it after an error.",
    "[unless spring, streams, connect, flink, quarkus] After an abort, a poll loop must seek back to the first aborted record, or stop.",
    "[for spring] In Spring Boot, transaction-id-prefix gives the id. Send from a listener whose container has a KafkaTransactionManager, so that the container commits the offsets in the same transaction.",
    "[for quarkus] Send with KafkaTransactions, and pass it the incoming message, so that it commits the offsets in the same transaction.",
    "[for streams] In Streams, processing.guarantee=exactly_once_v2 gives all three settings and runs the transactions.",
    "[for flink] In Flink, enable checkpoints in exactly-once mode, and give the sink that delivery guarantee.",
    "Make any write outside Kafka idempotent, because it is repeated after an abort.",
];

/// Writes each setting with the lines of the clients, and then what their code must do.
pub(super) fn write(args: &ExplainArgs, terminal: &mut Terminal) -> Result<(), CliError> {
    let scope = build_scope(&args.reading, Overrides::from(&args.reading))?;
    let clients = inspect_clients(&scope, |row, client, secrets| {
        let subjects = SETTINGS.iter().map(|(guarantee, _)| Subject::Guarantee(*guarantee));
        let statements = subjects.flat_map(|subject| subject.assess(row, client, secrets));
        statements.map(|statement| with_streams_switch(statement, client)).collect()
    })?;
    let audience = audience(args)?;

    let style = terminal.style;
    let out = terminal.out();
    writeln!(out, "Exactly-once needs three settings, and code that uses them.")?;
    for (guarantee, heading) in SETTINGS {
        let mut lines = sorted_unique(
            clients.iter().flat_map(|(row, statements)| describe_client(row, statements, guarantee)),
        );
        if lines.is_empty() {
            lines.push(format!("missing: no {} was found in these files", guarantee.role()));
        }
        write_section(heading, lines, style, out)?;
    }

    let duties = DUTIES.iter().map(|duty| audience.select(duty)).filter(|duty| !duty.is_empty());
    let commits = audience.remaining_steps(&[RiskyChange::AutoCommitOff]);
    write_section("what the code must still do", duties.chain(commits), style, out)?;
    let steps = audience.remaining_steps(&[RiskyChange::TransactionalId, RiskyChange::ExactlyOnce]);
    Ok(write_section("before you deploy", steps, style, out)?)
}

/// Cites `processing.guarantee` if Streams derives the setting from it.
fn with_streams_switch(statement: Statement, client: &ResolvedClient<'_>) -> Statement {
    let is_derived =
        statement.subject != Subject::Guarantee(DeliveryGuarantee::ManualCommit) && !statement.is_written;
    if !is_derived || !Audience::traits_of(client).contains("streams") {
        return statement;
    }

    let Some(entry) = client.configured.last(STREAMS_SWITCH) else {
        return Statement { text: format!("{STREAMS_SWITCH} is not set"), cites_default: false, ..statement };
    };
    let Some(mode) = PROCESSING_MODES.iter().find(|mode| entry.known_value() == Some(**mode)) else {
        return statement;
    };

    let location = format!("{}:{}", entry.source().name(), entry.line);
    Statement {
        location,
        is_written: true,
        text: format!("{STREAMS_SWITCH}={mode}"),
        cites_default: false,
        ..statement
    }
}

fn describe_client(
    row: &ListedClient,
    statements: &[Statement],
    guarantee: DeliveryGuarantee,
) -> Vec<String> {
    if let Some(reason) = &row.unread
        && row.unread_role.is_none_or(|role| role == guarantee.role())
    {
        return vec![format!("unknown: {}: {reason}", row.location())];
    }

    // A default has no line, and only in code does the client have one.
    let client = if is_source_code(&row.path) { row.location() } else { row.path.clone() };
    let describe = |Statement { exposure, location, is_written, text, .. }: &Statement| {
        let verdict = match exposure {
            Exposure::Protected | Exposure::Assumed => "",
            Exposure::Exposed => "missing: ",
            Exposure::Unknown => "unknown: ",
        };
        format!("{verdict}{}: {text}", if *is_written { location } else { &client })
    };
    statements
        .iter()
        .filter(|statement| statement.subject == Subject::Guarantee(guarantee))
        .map(describe)
        .collect()
}
