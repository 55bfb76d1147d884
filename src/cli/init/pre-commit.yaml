default_install_hook_types: [pre-commit, pre-merge-commit]
repos:
  - repo: local
    hooks:
      - id: ackward
        name: ackward
        entry: ackward check --staged --diff-base HEAD --quiet
        language: system
        pass_filenames: false
        always_run: true
        stages: [pre-commit, pre-merge-commit]
        verbose: true  # shows notices, such as a weakened policy
