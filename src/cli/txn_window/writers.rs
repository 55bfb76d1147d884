//! Chooses the writer that the dialogue sizes, among those that a search found.

use super::{
    answers::Answers, args::WindowArgs, output::list_clients, reports::Reports, session,
    terminal_input::Prompter,
};
use crate::{
    analysis::rows::ListedClient,
    cli::{CliError, Status, Terminal},
    engine::txn_window::{Overview, Query, Sizing, WindowCase},
    render::txn_window::overview,
};

const HELP: &str =
    "Each of these clients writes in transactions. Type the number of one; the others stay as they are.";

/// A window whose client a search found.
#[derive(Clone, Copy)]
struct Writer<'a> {
    listed: &'a ListedClient,
    case: &'a WindowCase,
}

impl Writer<'_> {
    fn newest(&self) -> &Query {
        self.case.newest()
    }

    fn overview(&self) -> Option<Overview> {
        Overview::of(self.listed, &self.case.queries).ok()
    }
}

/// Runs the dialogue for one client, which the user chooses if there are several writers.
pub(super) fn prompt_for_client(
    args: &WindowArgs,
    sizing: &Sizing,
    cases: &[WindowCase],
    undecided: &[ListedClient],
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let mut prompter = Prompter::new(terminal)?;
    let clients: &Vec<_> =
        &cases.iter().filter_map(|case| Some(Writer { listed: case.found.as_ref()?, case })).collect();
    let mut writers: Vec<_> =
        clients.iter().filter(|client| !repeats_base_settings(client, clients)).collect();
    writers.retain(|client| !is_uncertain_branch(client, clients));
    // A file that has a window beside its only loader is sized for both.
    writers.retain(|client| !clients.iter().any(|file| file.newest().has_as_only_loader(client.newest())));

    match writers[..] {
        [] => return Ok(Status::Clean),
        [only] => {
            let answers = start_answers(args, sizing, only, clients);
            return session::run(answers, &mut prompter)?.ok_or(CliError::Cancelled);
        }
        _ => {}
    }

    let titles = writers.iter().map(|client| menu_title(client, clients));
    let items: Vec<_> = titles.chain(["none".into()]).collect();
    // A user who gave a path may only want the overview. Without one, the questions come first.
    if !args.files.paths.is_empty() {
        list_clients(args, cases, undecided, Reports::Each, prompter.terminal)?;
    }
    loop {
        let index = prompter.choose("size which client's timeout?", &items, HELP)?;
        let Some(chosen) = index.and_then(|index| writers.get(index)) else { return Ok(Status::Clean) };

        if let Some(status) = session::run(start_answers(args, sizing, chosen, clients), &mut prompter)? {
            return Ok(status);
        }
    }
}

/// Names a writer. An environment without a file of its own cannot be sized alone, so its title says that.
fn menu_title(writer: &Writer<'_>, clients: &[Writer<'_>]) -> String {
    let title = overview::title(writer.listed);
    let shares_file = |other: &Writer<'_>| {
        other.listed.id() == writer.listed.id()
            && other.listed.path != writer.listed.path
            && other.newest().reads(&writer.listed.path)
    };
    if writer.listed.declared.is_some() && clients.iter().any(shares_file) {
        return format!("{title}, with every environment that loads this file");
    }
    title
}

fn start_answers<'a>(
    args: &'a WindowArgs,
    sizing: &Sizing,
    chosen: &Writer<'a>,
    clients: &[Writer<'_>],
) -> Answers<'a> {
    let shares_file = |other: &Writer<'_>| {
        other.listed.id() != chosen.listed.id() && other.newest().reads(&chosen.listed.path)
    };
    let mut answers = Answers::new(args, sizing, chosen.newest().clone(), Some(chosen.listed));
    let mut loaders = clients.iter().filter(|client| chosen.newest().has_as_only_loader(client.newest()));
    answers.driver_in_code = loaders.find_map(|loader| loader.newest().request.driver);
    answers.query.is_one_of_several = clients.iter().any(shares_file);

    // A saved window covers each environment that loads its file, so it has to name the chosen one's own.
    if chosen.listed.declared.is_some() && clients.len() > 1 {
        answers.sizing.paths = answers.named_files();
    }
    answers
}

/// Whether a client's profile has the window of its base settings. A timeout that is written there reaches it too.
fn repeats_base_settings(client: &Writer<'_>, clients: &[Writer<'_>]) -> bool {
    if client.listed.profile.is_empty() {
        return false;
    }
    let Some(of_profile) = client.overview() else { return false };

    let bases = clients
        .iter()
        .filter(|other| other.listed.profile.is_empty() && other.listed.id() == client.listed.id());
    bases.filter_map(Writer::overview).any(|base| overview::are_merged(&base, &of_profile))
}

/// Whether a client is a branch of code with an unknown timeout, while another branch has one that can be sized.
fn is_uncertain_branch(client: &Writer<'_>, clients: &[Writer<'_>]) -> bool {
    let query = client.newest();
    let mut branches = clients.iter().map(Writer::newest).filter(|other| other.has_same_writer(query));

    query.has_uncertain_timeout() && branches.any(|other| !other.has_uncertain_timeout())
}
