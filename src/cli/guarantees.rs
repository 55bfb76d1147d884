//! `ackward guarantees`: lists each producer and consumer with its delivery guarantees.

use clap::{Args, ValueEnum};

use super::{
    CliError, Status, Terminal,
    progress::render_progress,
    reading::{ReadingArgs, build_scope},
    report_file::OutputArgs,
};
use crate::{
    analysis::rows::Requirement,
    base::{
        sort::sorted_unique,
        source::{normalize_path, slash_path},
        text::pluralize,
    },
    engine::{
        check::queries::audit::Audit,
        notices::Notices,
        request::{
            options::{Purpose, RunOptions},
            scope::Scope,
        },
        txn_window::client_windows,
    },
    input::client::EvidenceLevel,
    kafka::DeliveryGuarantee,
    render::guarantees::{ClientReport, GuaranteesFormat, PageInputs},
    workspace::{
        git::{WorkTree, repository},
        project::{Declaration, DeclarationKind, parse_guarantee},
        rendering::Renderer,
    },
};

#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags")]
pub struct GuaranteesArgs {
    #[command(flatten)]
    pub(super) reading: ReadingArgs,

    /// Run helm and kustomize, and read each values file and overlay as an environment
    #[arg(long)]
    render: bool,

    /// Output format
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    format: FormatName,

    /// Add these guarantees to the policy: acks-all, idempotent, ordered, transactional, read-committed, manual-commit
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = parse_guarantee)]
    require: Vec<DeliveryGuarantee>,

    /// Let --require accept what the files say, although Vault or a Secret could override it
    #[arg(long, requires = "require")]
    as_written: bool,

    /// List only the clients that fail the policy or are not proved to meet it
    #[arg(long)]
    failing: bool,

    /// Also list the clients of tests
    #[arg(long)]
    tests: bool,

    /// Show the line or default responsible for each "no" and "unknown"
    #[arg(short, long)]
    verbose: bool,

    #[command(flatten)]
    output: OutputArgs,
}

#[derive(Clone, Copy, Default, Debug, ValueEnum)]
enum FormatName {
    #[default]
    Text,
    Json,
    Csv,
    Markdown,
    Html,
}

pub(super) fn run(args: &GuaranteesArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    args.output.redirect(args.reading.named_files(), terminal)?;
    if args.render {
        crate::analysis::fix::finish_writes_on_signal();
    }

    let is_page = matches!(args.format, FormatName::Markdown | FormatName::Html);
    let options = RunOptions {
        renderer: args.render.then(|| Renderer::with_progress(render_progress(false)).into()),
        finds_deciding_lines: args.verbose || !matches!(args.format, FormatName::Text),
        finds_lines_of_yes: is_page,
        required: Requirement::of_flag(&args.require, &args.reading.profile, args.as_written),
        // The page lists the exceptions of all rules.
        purpose: if is_page { Purpose::Both } else { Purpose::Standings },
        ..RunOptions::default()
    };

    let scope = build_scope(&args.reading, (&args.reading).into())?;
    let mut audit = Audit::run(&scope, options, terminal)?;
    audit.declarations.extend(declared_by_flags(&args.reading));

    if args.failing && !audit.has_policy() {
        terminal.warning(
            "--failing lists nothing without a policy: use --require, or [[require]] in ackward.toml",
        );
    }
    for warning in &audit.warnings {
        terminal.warning(warning);
    }

    let hidden =
        audit.clients.extract_if(.., |client| !args.tests && client.evidence == EvidenceLevel::Test).count();
    let format = match args.format {
        FormatName::Text => GuaranteesFormat::Text { verbose: args.verbose, style: terminal.style },
        FormatName::Json => GuaranteesFormat::Json,
        FormatName::Csv => GuaranteesFormat::Csv,
        FormatName::Markdown => GuaranteesFormat::Markdown(page_inputs(args, &scope, &audit)?),
        FormatName::Html => GuaranteesFormat::Html(page_inputs(args, &scope, &audit)?),
    };

    let is_complete = audit.is_complete;
    format.write(&ClientReport::new(audit, args.failing), terminal.out())?;
    if hidden > 0 {
        terminal.note(&format!("--tests also lists {} in tests", pluralize(hidden, "client")));
    }
    Ok(if is_complete { Status::Clean } else { Status::Failed })
}

/// Returns the flags that leave out input or state a fact about it.
fn declared_by_flags(args: &ReadingArgs) -> impl Iterator<Item = Declaration> {
    let isolated = args.project.isolated.then(|| "--isolated".into());
    let exceptions = args.exclude.iter().map(|pattern| format!("--exclude {pattern}")).chain(isolated);

    let values = [
        args.release.client.as_ref().map(|release| format!("--client {release}")),
        args.role.0.map(|role| format!("--role {}", role.name())),
        args.complete.then(|| "--complete".into()),
    ];
    let values = values.into_iter().flatten().map(|flag| Declaration::of_flag(DeclarationKind::Value, flag));
    exceptions.map(|flag| Declaration::of_flag(DeclarationKind::Exception, flag)).chain(values)
}

fn page_inputs(args: &GuaranteesArgs, scope: &Scope, audit: &Audit) -> Result<PageInputs, CliError> {
    let ReadingArgs { paths, profile, project, .. } = &args.reading;
    let configurations =
        audit.declarations.iter().filter_map(|declaration| Some(declaration.place.as_ref()?.0.as_str()));
    let read = audit.report.files.iter().map(|file| file.source().name()).chain(configurations);
    let read: Vec<_> = read.map(|name| normalize_path(scope.here.join(name))).collect();

    let named_roots = scope.paths.iter().map(|path| normalize_path(scope.here.join(path)));
    let default_root = paths.is_empty().then(|| scope.here.clone());
    let roots = named_roots.filter(|path| path.exists()).chain(default_root);
    let repositories = sorted_unique(roots.map(|root| repository(&root)));
    let heads: Option<Vec<_>> =
        repositories.iter().map(|root| WorkTree::at(root).ok()?.head(&read).ok()).collect();

    // Paths are relative to the repository, so that a run on a part of it does not look like the whole.
    let here = std::path::Path::new(&audit.report.here);
    let mut arguments: Vec<_> = paths.iter().map(|path| slash_path(&here.join(path))).collect();
    if paths.is_empty() && !audit.report.here.is_empty() {
        arguments.push(audit.report.here.clone());
    }
    if !profile.is_empty() {
        arguments.push(format!("--profile {}", profile.join(",")));
    }
    arguments.extend(project.config.iter().map(|path| format!("--config {}", slash_path(path))));
    if args.render {
        arguments.push("--render".into());
    }

    Ok(PageInputs {
        // No commit describes standard input.
        heads: if scope.given.is_empty() { heads.unwrap_or_default() } else { Vec::new() },
        arguments,
        windows: client_windows(scope, profile)?,
    })
}
