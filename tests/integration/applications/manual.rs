//! The examples in `docs/applications.md` show real output. `UPDATE=1 cargo test` renews it.

use std::fs;

use crate::{generated::assert_generated, project::Project};

/// Each section is a project. A code block that starts with `# path` is a file, and one with `$ ackward` a command.
#[test]
fn examples_show_what_the_binary_prints() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/applications.md");
    let page = fs::read_to_string(path).unwrap().replace("\r\n", "\n");
    let real = page.split("\n## ").map(with_real_output).collect::<Vec<_>>().join("\n## ");
    assert_generated(path, &real);
}

fn with_real_output(section: &str) -> String {
    let project = Project::repository(&[]);
    let block = |block: &str| {
        let [language @ ("properties" | "yaml" | "text"), first, _] =
            block.splitn(3, '\n').collect::<Vec<_>>()[..]
        else {
            return block.to_owned();
        };
        if let Some(arguments) = first.strip_prefix("$ ackward ") {
            return format!("{language}\n{first}\n{}", project.run_line(arguments).out);
        }
        project.write(first.strip_prefix("# ").unwrap(), &block[language.len() + 1..]);
        block.to_owned()
    };
    section.split("```").map(block).collect::<Vec<_>>().join("```")
}
