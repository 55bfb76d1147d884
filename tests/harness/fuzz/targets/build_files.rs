//! Build files that name a client release.
#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| ackward_fuzz::detect_release(input));
