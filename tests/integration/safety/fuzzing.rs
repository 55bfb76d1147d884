//! Replays the inputs in `tests/harness/fuzz/regressions` through the fuzz targets, which panic on a failure.

use std::{fs, path::Path};

use super::harness;

#[test]
fn saved_inputs_pass_every_fuzz_target() {
    for file in
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/harness/fuzz/regressions").read_dir().unwrap()
    {
        let input = fs::read(file.unwrap().path()).unwrap();
        harness::check(&input, &[""]);
        harness::fix(&input);
        harness::detect_release(&input);
        harness::parse_arguments(&input);
    }
}
