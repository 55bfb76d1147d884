//! The dialogue's plan: the timeout, the client's limits and the saved inputs. Nothing is written before the last answer.

use std::slice;

use super::{answers::Answers, output, save, solve::query_error};
use crate::{
    analysis::txn_window::{
        advice::{Advice, Solution},
        inputs::InputName,
        note::Note,
        quantity::Quantity,
        sources::Origin,
    },
    base::source::Source,
    cli::{CliError, Status, Terminal},
    engine::txn_window::{CheckedWindow, EditedFiles, Plan, PlanOptions, Preview, SaveOutcome},
    render::txn_window::plan::LineToPaste,
};

/// A selection of the plan's three parts.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Parts {
    pub(super) timeout: bool,
    pub(super) limits: bool,
    pub(super) inputs: bool,
}

pub(super) struct Proposal<'a> {
    pub(super) answers: &'a Answers<'a>,
    pub(super) solution: &'a Solution,
    pub(super) plan: Plan,
    pub(super) saving: Option<Saving>,
    /// Says why the inputs cannot be saved, if other clones lack the writer's file.
    pub(super) save_refusal: Option<String>,
}

/// The change of `ackward.toml`.
pub(super) struct Saving {
    pub(super) config: Source,
    /// A warning for each file that is left out.
    pub(super) warnings: Vec<String>,
}

/// The results of a plan's writes.
#[derive(Default)]
pub(super) struct Written {
    pub(super) files: Vec<String>,
    pub(super) pipeline: Option<String>,
}

impl<'a> Proposal<'a> {
    pub(super) fn new(answers: &'a Answers<'a>, solution: &'a Solution) -> Result<Self, CliError> {
        let Answers { args, sizing, query, .. } = answers;
        let offers_edits = !args.edits_timeout()
            && query.owner().is_some()
            && sizing.given.is_none()
            && !solution.has_given_timeout();

        let mut plan = Plan::default();
        if offers_edits || args.edits_timeout() {
            // An unsafe edit is shown with its risk, and needs an explicit yes.
            let accepts_risk = offers_edits || args.unsafe_fixes;
            let options = PlanOptions { accepts_risk, replaces_saved_inputs: true, ..args.plan_options() };
            plan = sizing.plan(&[CheckedWindow::judge(slice::from_ref(query))], options)?;
        }

        let mut proposal = Self { answers, solution, plan, saving: None, save_refusal: None };
        if save::can_save(query) && !args.diff && !sizing.isolated && sizing.given.is_none() {
            proposal.saving = proposal.plan_saving()?;
        }
        Ok(proposal)
    }

    fn plan_saving(&mut self) -> Result<Option<Saving>, CliError> {
        let files = &self.answers.args.files;

        match self.answers.sizing.preview_save(
            &[&self.answers.query],
            files.pipeline.as_deref(),
            !files.profile.is_empty(),
        )? {
            SaveOutcome::Done { mut result, warnings } => {
                Ok(result.pop().map(|config| Saving { config, warnings }))
            }
            SaveOutcome::Refused(reason) => {
                self.save_refusal = Some(save::describe_refusal(&reason));
                Ok(None)
            }
        }
    }

    fn preview(&self, edited: &[&Source]) -> Preview<'a> {
        Preview::new(&self.answers.sizing, &[&self.answers.query], edited)
    }

    /// Returns the parts that change a file.
    pub(super) fn all_parts(&self) -> Parts {
        Parts {
            timeout: !self.plan.timeouts.files.is_empty(),
            limits: !self.plan.limits.edits.is_empty(),
            inputs: self.saving.is_some(),
        }
    }

    /// Returns the parts that `--fix` and `--save` write whatever the user answers.
    pub(super) fn parts_of_flags(&self) -> Parts {
        let args = self.answers.args;
        let planned = self.all_parts();

        Parts {
            timeout: planned.timeout && args.edits_timeout(),
            limits: planned.limits && args.edits_timeout(),
            inputs: planned.inputs && args.save,
        }
    }

    /// Returns the lines that the plan advises and does not write.
    pub(super) fn lines_to_paste(&self) -> Vec<LineToPaste> {
        let mut lines = Vec::new();
        if let Advice::Set(timeout) = self.solution.advice
            && self.plan.timeouts.written.is_empty()
        {
            lines.push(LineToPaste::for_timeout(self.solution.answer().timeout_key, timeout));
        }

        let mut left = self.solution.reached_limits();
        left.retain(|limit| self.plan.limits.edits_raising(limit, &self.answers.query).is_none());
        lines.extend(left.into_iter().filter_map(LineToPaste::for_limit));
        lines
    }

    /// Returns the clients' files before and after the edits of some parts.
    fn edited_files(&self, parts: Parts) -> EditedFiles {
        if parts.limits {
            self.plan.files()
        } else if parts.timeout {
            self.plan.timeouts.files.clone()
        } else {
            EditedFiles::new()
        }
    }

    /// Describes a finding that `check` would report once these parts are written.
    pub(super) fn objection(&self, parts: Parts) -> Result<Option<String>, CliError> {
        let edited = self.edited_files(parts);
        let mut changed: Vec<_> = edited.values().map(|[_, new]| new).collect();
        let preview = self.preview(&changed);

        if parts.inputs {
            changed.extend(self.saving.as_ref().map(|saving| &saving.config));
        }
        Ok(preview.objection(&changed)?)
    }

    /// Returns the findings among the solution's notes that the plan ends.
    pub(super) fn ended_findings(&self) -> Result<Vec<Note>, CliError> {
        let mut findings: Vec<_> =
            self.solution.answer().notes.iter().filter(|note| note.rule.is_some()).cloned().collect();
        if findings.is_empty() {
            return Ok(findings);
        }
        let Some(timeout) = self.plan.timeouts.first_timeout() else { return Ok(Vec::new()) };

        let edited = self.edited_files(self.all_parts());
        let changed: Vec<_> = edited.values().map(|[_, new]| new).collect();
        let ended_in_files = self.preview(&changed).ended_rules(&changed)?;

        // A finding without a place is about the values of the inputs, which the files may not have.
        let mut query = self.answers.query.clone();
        query.request.sources.replace(InputName::Timeout, Quantity::Time(timeout), Origin::Prompt);
        let after = query.solve_window().map_err(|error| query_error(&query, error))?;

        findings.retain(|note| match note.place {
            Some(_) => note.rule.is_some_and(|rule| ended_in_files.contains(&rule)),
            None => after.answer().notes.iter().all(|other| other.rule != note.rule),
        });
        Ok(findings)
    }

    /// Writes the chosen parts and those that a flag asks for.
    pub(super) fn write(
        &self,
        parts: Parts,
        written: &mut Written,
        terminal: &mut Terminal,
    ) -> Result<Status, CliError> {
        let Answers { args, sizing, query, .. } = self.answers;
        let windows = [CheckedWindow::judge(slice::from_ref(query))];
        if args.save {
            save::require_client(&windows)?;
            if let Some(refusal) = &self.save_refusal {
                return Err(CliError::Unread(refusal.clone()));
            }
        }

        let edited = self.edited_files(parts);
        let saving = if parts.inputs { self.saving.as_ref() } else { None };
        if !args.diff {
            let config = saving.map(|saving| saving.config.name());
            output::require_writable(edited.keys().map(String::as_str).chain(config), sizing)?;
        }

        let mut status = Status::Clean;
        if args.edits_timeout() {
            status = output::apply_plan(args, sizing, &windows, &self.plan, &mut written.files, terminal)?;
        } else {
            for (name, [before, after]) in edited {
                output::write_edit(&before, &after, sizing)?;
                written.files.push(name);
            }
        }

        if saving.is_some() {
            // The plan has shown the warnings.
            let (pipelines, _) = save::write(args, sizing, &windows)?;
            for saved in pipelines {
                written.files.push(saved.path);
                written.pipeline = Some(saved.name);
            }
            save::warn_of_unsaved_values(sizing, &windows, terminal);
        }
        Ok(status)
    }
}
