//! Renders a simulation as one Mermaid sequence diagram.

use std::io::{self, Write};

use super::{diagram::actors, text};
use crate::{
    base::source::escaped,
    engine::simulate::{Actor, Simulation},
};

/// Writes a `sequenceDiagram` with one section per run.
pub fn write_mermaid(simulation: &Simulation, out: &mut dyn Write) -> io::Result<()> {
    let mut participants = std::collections::BTreeSet::from([Actor::Producer, Actor::Leader]);
    participants.extend(simulation.runs.iter().flat_map(|run| actors(&run.events)));
    writeln!(out, "sequenceDiagram")?;
    for actor in &participants {
        writeln!(out, "    participant {actor:?} as {actor}")?;
    }

    let banner = |text: &str| format!("    Note over Producer,Leader: {}", quote(text));
    for run in &simulation.runs {
        writeln!(out, "{}", banner(&format!("{}: {}", run.fault.name(), text::title(run))))?;
        for event in &run.events {
            let from = event.from;
            let label = quote(&event.label());
            match event.to {
                Some(to) => {
                    let arrow = if event.lost { "--x" } else { "->>" };
                    writeln!(out, "    {from:?}{arrow}{to:?}: {label}")?;
                }
                None => writeln!(out, "    Note over {from:?}: {label}")?,
            }
        }

        for (label, text) in text::conclusions(run) {
            writeln!(out, "{}", banner(&format!("{label}: {text}")))?;
        }
    }
    Ok(())
}

/// Replaces everything that Mermaid could read as syntax or markup with an entity code.
fn quote(text: &str) -> String {
    let code = |character: char| {
        if character.is_alphanumeric() || " .,:=-_/()'".contains(character) {
            character.to_string()
        } else {
            format!("#{};", u32::from(character))
        }
    };
    escaped(text).chars().map(code).collect()
}
