//! Tests the package's pre-commit hooks and dependencies.

use std::{fs, path::Path};

#[test]
fn the_default_hook_installs_a_wheel() {
    let hooks = fs::read_to_string(".pre-commit-hooks.yaml").unwrap();
    let languages: Vec<(&str, &str)> = hooks
        .split("\n- id: ")
        .skip(1)
        .map(|hook| {
            let language = hook.lines().find_map(|line| line.trim().strip_prefix("language: ")).unwrap();
            (hook.lines().next().unwrap(), language)
        })
        .collect();
    assert_eq!(languages, [("ackward", "python"), ("ackward-rust", "rust"), ("ackward-system", "system")]);
    let project: toml::Value = toml::from_str(&fs::read_to_string("pyproject.toml").unwrap()).unwrap();
    assert_eq!(project["tool"]["maturin"]["bindings"].as_str(), Some("bin"));
    // The hook and `pip wheel` compile on the user's machine, so only release.yml uses the slow `dist`
    // profile.
    assert!(project["tool"]["maturin"].get("profile").is_none());
    // The mirror depends on the wheel and compiles nothing; `tests/harness/hooks/run` installs and runs all three.
    let mirror = fs::read_to_string(".github/pre-commit-mirror/pyproject.toml").unwrap();
    assert!(mirror.contains("dependencies = [\"ackward==@VERSION@\"]"));
}

#[test]
fn nothing_can_open_a_network_connection() {
    // No dependency can open a connection, and our own code does not either.
    let lock = fs::read_to_string("Cargo.lock").unwrap();
    let lock: toml::Value = toml::from_str(&lock).unwrap();
    let manifest: toml::Value = toml::from_str(&fs::read_to_string("Cargo.toml").unwrap()).unwrap();
    let find_package = |name: &str| {
        let packages = lock["package"].as_array().unwrap();
        packages.iter().find(move |package| package["name"].as_str() == Some(name)).unwrap().clone()
    };
    let mut known: Vec<String> = manifest["dependencies"].as_table().unwrap().keys().cloned().collect();
    let mut next = 0;
    while next < known.len() {
        let package = find_package(&known[next]);
        for dependency in package.get("dependencies").and_then(toml::Value::as_array).into_iter().flatten() {
            let name = dependency.as_str().unwrap().split(' ').next().unwrap().to_owned();
            // The lock file lists the dependencies of every target. js-sys has this one only on Emscripten.
            let is_for_emscripten = known[next] == "js-sys" && name == "tokio";
            if !known.contains(&name) && !is_for_emscripten {
                known.push(name);
            }
        }
        next += 1;
    }
    for network in [
        "reqwest",
        "hyper",
        "ureq",
        "curl",
        "tokio",
        "async-std",
        "native-tls",
        "rustls",
        "openssl",
        "socket2",
        "isahc",
    ] {
        assert!(!known.iter().any(|name| name == network), "{network} is compiled in");
    }
    let mut pending = vec![Path::new("src").to_owned()];
    while let Some(directory) = pending.pop() {
        for entry in fs::read_dir(directory).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                pending.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = fs::read_to_string(&path).unwrap();
                for network in ["TcpStream", "TcpListener", "UdpSocket", "ToSocketAddrs"] {
                    assert!(!text.contains(network), "{} names {network}", path.display());
                }
            }
        }
    }
}
