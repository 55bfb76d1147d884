//! Only the values that reach a delivery setting make a values file a client.

use crate::project::Project;

#[test]
fn a_variable_or_a_helper_passes_on_only_the_values_that_it_reads() {
    let helpers = "{{- define \"size\" -}}{{ .Values.web.size }}{{- end -}}\n{{- define \"tries\" -}}\n{{ .Values.feed.tries }}\n{{- end -}}\n";
    for action in ["$feed.tries", "include \"tries\" ."] {
        let template = "{{- $feed := .Values.feed }}\n{{- $web := .Values.web }}\napiVersion: v1\nkind: ConfigMap\ndata:\n  \
            producer.properties: |\n    bootstrap.servers=kafka:9092\n    retries={{ ACTION }}\n".replace("ACTION", action);
        for (values, is_listed) in [("web: {size: 4}\n", false), ("feed: {tries: 0}\n", true)] {
            let project = Project::repository(&[
                ("shop/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
                ("shop/values.yaml", "feed: {tries: 5}\nweb: {size: 1}\n"),
                ("shop/values-prod.yaml", values),
                ("shop/templates/_helpers.tpl", helpers),
                ("shop/templates/feed.yaml", &template),
            ]);
            assert_eq!(
                project.json("guarantees").to_string().contains("values-prod.yaml"),
                is_listed,
                "{action} {values}"
            );
        }
    }
}
