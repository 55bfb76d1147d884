# Three ways to the same hook. Each gets the staged files whose names can be those of a client
# configuration; what they are is told from their content, and `exclude` of ackward.toml holds for them too.
- id: ackward
  name: ackward
  description: Lint Kafka client configuration (installed as a wheel; building it needs Rust)
  entry: ackward check
  language: python
  types: [text]
  files: &files |
    (?ix)
    \.(properties|props|config|conf|cfg|delta|ini|json|yaml|yml|env|service|container|hocon|sh|bash|zsh|java|kt|scala|sql|py|go)(\.(template|tmpl|tpl|j2|erb|epp|ftl|mustache|in|dist|sample|example|default))*$
    # A stage may follow the extension, as in producer.properties.prod.
    |\.(properties|props|config|conf|cfg|delta|ini|yaml|yml)\.[^/]*(dev|live|local|prd|prod|qa|sandbox|stag|stg|test|uat)[^/]*$
    |(^|/)(\.env\.[^/]*|[^./]*\.template)$
    # Other common names of an env_file: worker.vars, connect-env, env.prod, .envs/connect.
    |(^|[/._-])(envs?|environment|vars|variables)([._-](list|txt|local|dev|test|staging|prod))?$
    |(^|/)\.?envs?/([^/]+/)?\.?[^./]+$
    # ackward.toml and build files recheck the clients that depend on them.
    |(^|/)ackward\.toml$
    # A test in src/workspace/build_files/names.rs prints this list.
    |(^|/)(
      pom\.xml|\.mvn/maven\.config|ivy\.xml|gradle\.properties
      |[^/]*\.gradle|[^/]*\.kts|[^/]*\.versions\.toml|[^/]*\.lockfile
      |[^/]*\.lock|[^/]*\.sbt|project/[^/]*\.scala|build\.sc
      |build\.mill|MODULE\.bazel|WORKSPACE[^/]*|[^/]*_install\.json
      |[^/]*\.edn|[^/]*\.clj|buildSrc/[^/]*\.groovy|buildSrc/[^/]*\.java
      |buildSrc/[^/]*\.kt|buildSrc/src/main/[^/]*/[^/]*\.groovy|buildSrc/src/main/[^/]*/[^/]*\.java|buildSrc/src/main/[^/]*/[^/]*\.kt
      |dockerfile|dockerfile\.[^/]*|[^/]*\.dockerfile|containerfile
      |containerfile\.[^/]*|[^/]*\.containerfile|poetry\.lock|uv\.lock
      |pdm\.lock|pylock\.toml|Cargo\.lock|Pipfile\.lock
      |pyproject\.toml|Pipfile|setup\.py|setup\.cfg
      |[^/]*requirements[^/]*\.txt|[^/]*requirements[^/]*\.in|requirements/[^/]*\.txt|requirements/[^/]*\.in
      |constraints[^/]*\.txt|constraints[^/]*\.in|environment\.yml|environment\.yaml
      |tox\.ini|go\.mod|Directory\.Packages\.props|[^/]*\.csproj
      |[^/]*\.fsproj
    )$
  stages: [pre-commit, pre-merge-commit, manual]
  require_serial: true
  minimum_pre_commit_version: '3.2.0'

- id: ackward-rust
  name: ackward
  description: Lint Kafka client configuration (compiled from source, which takes minutes once)
  entry: ackward check
  language: rust
  types: [text]
  files: *files
  stages: [pre-commit, pre-merge-commit, manual]
  require_serial: true
  minimum_pre_commit_version: '3.2.0'

- id: ackward-system
  name: ackward
  description: Lint Kafka client configuration (the ackward that is on the path)
  entry: ackward check
  language: system
  types: [text]
  files: *files
  stages: [pre-commit, pre-merge-commit, manual]
  require_serial: true
  minimum_pre_commit_version: '3.2.0'
