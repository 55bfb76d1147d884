//! Installs git's hooks, unless another tool manages them.

use std::{
    env, fs,
    path::{Path, PathBuf},
};

use super::manager::{COMMAND, HOOKS, HookManager};
use crate::{
    analysis::fix::{WriteError, write_new},
    base::{source::slash_path, text::join_and},
    cli::{CliError, Terminal},
    engine::{error::Error, notices::Notices},
    workspace::git::{Git, display_path},
};

/// The text of a hook before the quoted path of the binary. Later versions must still recognise it as theirs.
const SCRIPT_START: &str = "#!/bin/sh
# Written by `ackward init --hook`. Delete this file to remove the hook.
# Editors often have another PATH, so the binary that wrote this file is the fallback.
program=";

const CHOICE_OF_PROGRAM: &str = r#"
if command -v ackward > /dev/null 2>&1; then
  program=ackward
elif [ ! -x "$program" ]; then
  printf 'error: ackward was not found; install it, or delete %s\n' "$0" >&2
  exit 1
fi
"#;

/// The last lines of a hook. The first entry is written, and the other one is in the hooks of 0.11.
const SCRIPT_ENDS: [&str; 2] = [
    r#""$program" check --staged --diff-base HEAD --quiet && exit
status=$?
if [ "$status" = 2 ] && ! "$program" check --staged --help > /dev/null 2>&1; then
  printf 'error: %s is too old for this hook; upgrade it\n' "$(command -v "$program")" >&2
fi
exit "$status"
"#,
    "exec \"$program\" check --staged --diff-base HEAD --quiet\n",
];

/// The hooks of one repository.
pub(super) struct Hooks<'a> {
    git: Git,
    directory: PathBuf,
    working_dir: &'a Path,
}

impl<'a> Hooks<'a> {
    /// Fails outside a repository.
    pub(super) fn find(working_dir: &'a Path) -> Result<Self, Error> {
        let git = Git::at(working_dir)?;
        let directory = git.hooks_directory()?;
        Ok(Self { git, directory, working_dir })
    }

    /// Writes both hooks, and returns their names. If another tool manages the hooks, prints the lines to add and fails.
    pub(super) fn install(&self, terminal: &mut Terminal) -> Result<String, CliError> {
        if let Some(HookManager { name, lines, step }) = HookManager::find(self.git.top(), self.working_dir)?
        {
            write!(terminal.out(), "{lines}")?;
            return Err(CliError::Unread(format!(
                "no hook was installed, because {name} manages them; {step}"
            )));
        }
        if let Some(reason) = self.why_managed_elsewhere() {
            writeln!(terminal.out(), "{COMMAND} || exit")?;
            return Err(CliError::Unread(format!(
                "no hook was installed, because {reason}; add the line above to your {} hooks, before their other commands, unless they have it",
                join_and(&HOOKS)
            )));
        }

        let mut names = Vec::new();
        for path in HOOKS.map(|name| self.directory.join(name)) {
            let name = display_path(&path, self.working_dir);
            write_script(&path).map_err(|error| Error::Replace { path: name.clone(), error })?;
            names.push(name);
        }

        let names = join_and(&names);
        terminal.note(&format!("installed {names}"));
        Ok(names)
    }

    fn why_managed_elsewhere(&self) -> Option<String> {
        if self.git.has_hooks_path() {
            return Some("core.hooksPath is set".into());
        }
        // Other repositories may share the target of a link.
        if self.directory.is_symlink() {
            return Some(format!("{} is a link", display_path(&self.directory, self.working_dir)));
        }

        let foreign =
            HOOKS.map(|name| self.directory.join(name)).into_iter().find(|path| is_foreign(path))?;
        Some(format!("{} has other contents", display_path(&foreign, self.working_dir)))
    }
}

/// Whether a hook exists that is not ackward's, or that someone has edited.
fn is_foreign(hook: &Path) -> bool {
    if hook.is_symlink() {
        return true;
    }
    if !hook.exists() {
        return false;
    }

    let text = fs::read_to_string(hook).unwrap_or_default();
    let Some((program, end)) =
        text.strip_prefix(SCRIPT_START).and_then(|rest| rest.split_once(CHOICE_OF_PROGRAM))
    else {
        return true;
    };
    program.contains('\n') || !SCRIPT_ENDS.contains(&end)
}

fn write_script(path: &Path) -> Result<(), WriteError> {
    // Git runs hooks with `sh` on Windows too, so the quotes are the same everywhere.
    let program = slash_path(&env::current_exe()?).replace('\'', r"'\''");
    let text = format!("{SCRIPT_START}'{program}'{CHOICE_OF_PROGRAM}{}", SCRIPT_ENDS[0]);

    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    // A hook that a failed write has left empty would pass every commit.
    write_new(path, text.as_bytes())?;

    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        fs::set_permissions(path, fs::Permissions::from_mode(0o755))?;
    }
    Ok(())
}
