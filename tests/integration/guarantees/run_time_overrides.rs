//! A system property or a mounted file overrides the settings of a module.

use crate::{
    applications::boot_module::{MAIN, SETTINGS, pom, sender},
    hook::outcome,
    project::Project,
};

#[test]
fn a_system_property_overrides_the_files() {
    let main = |key| {
        sender(&format!("public static void main(String[] all) {{ System.setProperty(\"{key}\", \"1\"); }}"))
    };
    let before = [("pom.xml", &*pom("3.5.6", &[])), SETTINGS, (MAIN, &sender(""))];
    assert_eq!(
        outcome(&before, &[(MAIN, &main("spring.kafka.producer.acks"))]),
        "guarantee-lost App.java:8, idempotence-silently-off App.java:8"
    );
    assert_eq!(outcome(&before, &[(MAIN, &main("spring.rabbitmq.retries"))]), "");
}

#[test]
fn a_file_that_an_expression_mounts_overrides_the_module() {
    for (variable, status) in
        [("value: prod", 1), ("value: dev", 0), ("valueFrom: {fieldRef: {fieldPath: metadata.namespace}}", 1)]
    {
        let manifest = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: orders}}\nspec:\n  template:\n    spec:\n      containers:\n        \
             - name: orders\n          image: acme/orders:1\n          env: [{{name: STAGE, {variable}}}]\n          volumeMounts:\n            \
             - {{name: c, mountPath: /config/application.properties, subPathExpr: $(STAGE).properties}}\n      \
             volumes: [{{name: c, configMap: {{name: settings}}}}]\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: settings}}\n\
             data:\n  dev.properties: |\n    server.port=1\n  prod.properties: |\n    spring.kafka.producer.acks=1\n"
        );
        let project = Project::with(&[
            ("pom.xml", &pom("3.5.6", &[])),
            SETTINGS,
            (MAIN, &sender("")),
            ("k8s/app.yaml", &manifest),
        ]);
        let report = project.json("guarantees");
        let mut rows = report["clients"].as_array().unwrap().iter();
        let is_open = rows.any(|row| {
            row["service"] == "orders" && row["guarantees"]["acks-all"] != true && row["role"] == "producer"
        });
        assert_eq!(i32::from(is_open), status, "{variable}: {report}");
    }
}
