//! Generates Rust from the data files (releases, key tables and rules), so that nothing is parsed at
//! start-up.

#[path = "build/family.rs"]
mod family;
#[path = "build/framework.rs"]
mod framework;
#[path = "build/kafka.rs"]
mod kafka;
#[path = "build/rules/mod.rs"]
mod rules;
#[path = "build/setting_names.rs"]
mod setting_names;

use std::{env, fs, path::Path};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-changed=build");
    let out = env::var("OUT_DIR").expect("cargo sets OUT_DIR for build scripts");
    let releases = kafka::Releases::read(Path::new("src/kafka/releases.txt"));
    let other_releases = kafka::generate_other_releases(Path::new("src/kafka/family/releases.txt"));
    write_generated_file(&out, "releases.rs", &(releases.to_rust() + &other_releases));
    let (family_keys, family_details) = family::generate_tables(Path::new("src/kafka/family"));
    write_generated_file(
        &out,
        "kafka_tables.rs",
        &(kafka::generate_tables(&releases, Path::new("src/kafka")) + &family_keys),
    );
    write_generated_file(&out, "setting_names.rs", &setting_names::generate_array());
    write_generated_file(&out, "family_details.rs", &family_details);
    write_generated_file(
        &out,
        "kafka_classes.rs",
        &kafka::generate_classes(&releases, Path::new("src/kafka/classes.tsv")),
    );
    write_generated_file(
        &out,
        "framework_tables.rs",
        &framework::generate_tables(&releases, Path::new("src/model/framework")),
    );
    println!("cargo::rerun-if-changed=src/analysis/rule/file_format");
    println!("cargo::rerun-if-changed=src/analysis/finding/grade.rs");
    println!("cargo::rerun-if-changed=src/kafka/role.rs");
    for (name, text) in rules::generate_files(&releases, Path::new("rules"), Path::new("src")) {
        write_generated_file(&out, name, &text);
    }
    // The build script reads the rule format without its JSON schema, and so needs no schemars.
    println!("cargo::rustc-cfg=ackward_schema");
    enlarge_windows_stack();
}

/// Gives the main thread the 8 MiB that it has on Linux and macOS. The limits on nesting need more than Windows' 1 MiB.
fn enlarge_windows_stack() {
    const BYTES: usize = 8 << 20;
    if env::var_os("CARGO_CFG_WINDOWS").is_none() {
        return;
    }
    let is_msvc = env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|name| name == "msvc");
    println!("cargo::rustc-link-arg-bins={}{BYTES}", if is_msvc { "/STACK:" } else { "-Wl,--stack," });
}

fn write_generated_file(directory: &str, name: &str, text: &str) {
    let path = Path::new(directory).join(name);
    fs::write(&path, text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
}
