
using namespace System.Management.Automation
using namespace System.Management.Automation.Language

Register-ArgumentCompleter -Native -CommandName 'ackward' -ScriptBlock {
    param($wordToComplete, $commandAst, $cursorPosition)

    $commandElements = $commandAst.CommandElements
    $command = @(
        'ackward'
        for ($i = 1; $i -lt $commandElements.Count; $i++) {
            $element = $commandElements[$i]
            if ($element -isnot [StringConstantExpressionAst] -or
                $element.StringConstantType -ne [StringConstantType]::BareWord -or
                $element.Value.StartsWith('-') -or
                $element.Value -eq $wordToComplete) {
                break
        }
        $element.Value
    }) -join ';'

    $completions = @(switch ($command) {
        'ackward' {
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--diff-base', '--diff-base', [CompletionResultType]::ParameterName, 'Report only findings that are new or worse since the merge base with REV; auto takes REV from the CI job')
            [CompletionResult]::new('--baseline', '--baseline', [CompletionResultType]::ParameterName, 'Report only findings that are not in this baseline [default: `baseline` in ackward.toml]')
            [CompletionResult]::new('--write-baseline', '--write-baseline', [CompletionResultType]::ParameterName, 'Save the findings as a baseline [default: that of ackward.toml, or ackward-baseline.json]; with --baseline, only remove fixed findings from it')
            [CompletionResult]::new('--reason', '--reason', [CompletionResultType]::ParameterName, 'Give the entries that --write-baseline adds this reason, which may start with until=YYYY-MM-DD')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'text, concise, json, sarif, github, gitlab, junit, checkstyle, rdjson or markdown; FORMAT=FILE writes it to a file; can be repeated')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--fail-on', '--fail-on', [CompletionResultType]::ParameterName, 'Exit with 1 if a finding is at least this severe: error, warning (the default), info or never')
            [CompletionResult]::new('--require', '--require', [CompletionResultType]::ParameterName, 'Require these guarantees: acks-all, idempotent, ordered, transactional, read-committed, manual-commit')
            [CompletionResult]::new('--select', '--select', [CompletionResultType]::ParameterName, 'Run only these rules or groups, such as group:security')
            [CompletionResult]::new('--ignore', '--ignore', [CompletionResultType]::ParameterName, 'Disable these rules or groups')
            [CompletionResult]::new('--broker', '--broker', [CompletionResultType]::ParameterName, 'Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input')
            [CompletionResult]::new('--broker-set', '--broker-set', [CompletionResultType]::ParameterName, 'A broker setting; can be repeated')
            [CompletionResult]::new('--broker-version', '--broker-version', [CompletionResultType]::ParameterName, 'The broker release, whose defaults then apply')
            [CompletionResult]::new('--add-suppressions', '--add-suppressions', [CompletionResultType]::ParameterName, 'Add a suppression comment with this reason for each finding that fails the run')
            [CompletionResult]::new('--show-settings', '--show-settings', [CompletionResultType]::ParameterName, 'Show the options that apply to a file and where each is set, without checking it')
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('--render', '--render', [CompletionResultType]::ParameterName, 'Run helm and kustomize, and read each values file and overlay as an environment')
            [CompletionResult]::new('--tracked', '--tracked', [CompletionResultType]::ParameterName, 'Ignore files that are not tracked by git')
            [CompletionResult]::new('--staged', '--staged', [CompletionResultType]::ParameterName, 'Check the files as git would commit them; implies --tracked')
            [CompletionResult]::new('--no-baseline', '--no-baseline', [CompletionResultType]::ParameterName, 'Also report the findings in the baseline of ackward.toml')
            [CompletionResult]::new('--fail-on-unchecked', '--fail-on-unchecked', [CompletionResultType]::ParameterName, 'Report each file or client that could not be checked as an error')
            [CompletionResult]::new('--statistics', '--statistics', [CompletionResultType]::ParameterName, 'Show the number of findings per rule instead of the findings')
            [CompletionResult]::new('--show-info', '--show-info', [CompletionResultType]::ParameterName, 'Show infos in the text output of a directory, instead of counting them')
            [CompletionResult]::new('--show-suppressed', '--show-suppressed', [CompletionResultType]::ParameterName, 'List the findings that comments and baselines accept, in text, concise, Markdown and JSON')
            [CompletionResult]::new('--code-scanning', '--code-scanning', [CompletionResultType]::ParameterName, 'Write SARIF for GitHub code scanning: no suppressed findings, and at most 5,000 results')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes and the verdict')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes and the verdict')
            [CompletionResult]::new('-v', '-v', [CompletionResultType]::ParameterName, 'Show where each release comes from, everything that was not checked, and infos')
            [CompletionResult]::new('--verbose', '--verbose', [CompletionResultType]::ParameterName, 'Show where each release comes from, everything that was not checked, and infos')
            [CompletionResult]::new('--as-written', '--as-written', [CompletionResultType]::ParameterName, 'Let --require accept what the files say, although Vault or a Secret could override it')
            [CompletionResult]::new('--preview', '--preview', [CompletionResultType]::ParameterName, 'Also run preview rules, which may still change')
            [CompletionResult]::new('--fix', '--fix', [CompletionResultType]::ParameterName, 'Apply safe fixes')
            [CompletionResult]::new('--unsafe-fixes', '--unsafe-fixes', [CompletionResultType]::ParameterName, 'With --fix or --diff, include fixes that may change the client''s behaviour')
            [CompletionResult]::new('--diff', '--diff', [CompletionResultType]::ParameterName, 'Print the fixes as a diff instead of applying them')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('-V', '-V ', [CompletionResultType]::ParameterName, 'Print version')
            [CompletionResult]::new('--version', '--version', [CompletionResultType]::ParameterName, 'Print version')
            [CompletionResult]::new('check', 'check', [CompletionResultType]::ParameterValue, 'Check client configuration (the default command)')
            [CompletionResult]::new('guarantees', 'guarantees', [CompletionResultType]::ParameterValue, 'List each producer and consumer with its delivery guarantees')
            [CompletionResult]::new('effective', 'effective', [CompletionResultType]::ParameterValue, 'Show each client''s effective values and where they come from')
            [CompletionResult]::new('upgrade', 'upgrade', [CompletionResultType]::ParameterValue, 'Show what another client release changes for the same files')
            [CompletionResult]::new('diff', 'diff', [CompletionResultType]::ParameterValue, 'Compare the effective values of two files, releases or profiles')
            [CompletionResult]::new('explain', 'explain', [CompletionResultType]::ParameterValue, 'Explain an error, a rule, a setting or a topic')
            [CompletionResult]::new('simulate', 'simulate', [CompletionResultType]::ParameterValue, 'Show what a failure does to the records of a producer')
            [CompletionResult]::new('rules', 'rules', [CompletionResultType]::ParameterValue, 'List the rules')
            [CompletionResult]::new('schema', 'schema', [CompletionResultType]::ParameterValue, 'Print the JSON schema of an output or an input')
            [CompletionResult]::new('txn-window', 'txn-window', [CompletionResultType]::ParameterValue, 'Calculate or check transaction.timeout.ms')
            [CompletionResult]::new('init', 'init', [CompletionResultType]::ParameterValue, 'Create an ackward.toml, and install the commit hook')
            [CompletionResult]::new('lsp', 'lsp', [CompletionResultType]::ParameterValue, 'Run the language server for editors')
            [CompletionResult]::new('completions', 'completions', [CompletionResultType]::ParameterValue, 'Print completions for a shell, or the manual page')
            [CompletionResult]::new('help', 'help', [CompletionResultType]::ParameterValue, 'Print this message or the help of the given subcommand(s)')
            break
        }
        'ackward;check' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--diff-base', '--diff-base', [CompletionResultType]::ParameterName, 'Report only findings that are new or worse since the merge base with REV; auto takes REV from the CI job')
            [CompletionResult]::new('--baseline', '--baseline', [CompletionResultType]::ParameterName, 'Report only findings that are not in this baseline [default: `baseline` in ackward.toml]')
            [CompletionResult]::new('--write-baseline', '--write-baseline', [CompletionResultType]::ParameterName, 'Save the findings as a baseline [default: that of ackward.toml, or ackward-baseline.json]; with --baseline, only remove fixed findings from it')
            [CompletionResult]::new('--reason', '--reason', [CompletionResultType]::ParameterName, 'Give the entries that --write-baseline adds this reason, which may start with until=YYYY-MM-DD')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'text, concise, json, sarif, github, gitlab, junit, checkstyle, rdjson or markdown; FORMAT=FILE writes it to a file; can be repeated')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--fail-on', '--fail-on', [CompletionResultType]::ParameterName, 'Exit with 1 if a finding is at least this severe: error, warning (the default), info or never')
            [CompletionResult]::new('--require', '--require', [CompletionResultType]::ParameterName, 'Require these guarantees: acks-all, idempotent, ordered, transactional, read-committed, manual-commit')
            [CompletionResult]::new('--select', '--select', [CompletionResultType]::ParameterName, 'Run only these rules or groups, such as group:security')
            [CompletionResult]::new('--ignore', '--ignore', [CompletionResultType]::ParameterName, 'Disable these rules or groups')
            [CompletionResult]::new('--broker', '--broker', [CompletionResultType]::ParameterName, 'Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input')
            [CompletionResult]::new('--broker-set', '--broker-set', [CompletionResultType]::ParameterName, 'A broker setting; can be repeated')
            [CompletionResult]::new('--broker-version', '--broker-version', [CompletionResultType]::ParameterName, 'The broker release, whose defaults then apply')
            [CompletionResult]::new('--add-suppressions', '--add-suppressions', [CompletionResultType]::ParameterName, 'Add a suppression comment with this reason for each finding that fails the run')
            [CompletionResult]::new('--show-settings', '--show-settings', [CompletionResultType]::ParameterName, 'Show the options that apply to a file and where each is set, without checking it')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('--render', '--render', [CompletionResultType]::ParameterName, 'Run helm and kustomize, and read each values file and overlay as an environment')
            [CompletionResult]::new('--tracked', '--tracked', [CompletionResultType]::ParameterName, 'Ignore files that are not tracked by git')
            [CompletionResult]::new('--staged', '--staged', [CompletionResultType]::ParameterName, 'Check the files as git would commit them; implies --tracked')
            [CompletionResult]::new('--no-baseline', '--no-baseline', [CompletionResultType]::ParameterName, 'Also report the findings in the baseline of ackward.toml')
            [CompletionResult]::new('--fail-on-unchecked', '--fail-on-unchecked', [CompletionResultType]::ParameterName, 'Report each file or client that could not be checked as an error')
            [CompletionResult]::new('--statistics', '--statistics', [CompletionResultType]::ParameterName, 'Show the number of findings per rule instead of the findings')
            [CompletionResult]::new('--show-info', '--show-info', [CompletionResultType]::ParameterName, 'Show infos in the text output of a directory, instead of counting them')
            [CompletionResult]::new('--show-suppressed', '--show-suppressed', [CompletionResultType]::ParameterName, 'List the findings that comments and baselines accept, in text, concise, Markdown and JSON')
            [CompletionResult]::new('--code-scanning', '--code-scanning', [CompletionResultType]::ParameterName, 'Write SARIF for GitHub code scanning: no suppressed findings, and at most 5,000 results')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes and the verdict')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes and the verdict')
            [CompletionResult]::new('-v', '-v', [CompletionResultType]::ParameterName, 'Show where each release comes from, everything that was not checked, and infos')
            [CompletionResult]::new('--verbose', '--verbose', [CompletionResultType]::ParameterName, 'Show where each release comes from, everything that was not checked, and infos')
            [CompletionResult]::new('--as-written', '--as-written', [CompletionResultType]::ParameterName, 'Let --require accept what the files say, although Vault or a Secret could override it')
            [CompletionResult]::new('--preview', '--preview', [CompletionResultType]::ParameterName, 'Also run preview rules, which may still change')
            [CompletionResult]::new('--fix', '--fix', [CompletionResultType]::ParameterName, 'Apply safe fixes')
            [CompletionResult]::new('--unsafe-fixes', '--unsafe-fixes', [CompletionResultType]::ParameterName, 'With --fix or --diff, include fixes that may change the client''s behaviour')
            [CompletionResult]::new('--diff', '--diff', [CompletionResultType]::ParameterName, 'Print the fixes as a diff instead of applying them')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;guarantees' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format')
            [CompletionResult]::new('--require', '--require', [CompletionResultType]::ParameterName, 'Add these guarantees to the policy: acks-all, idempotent, ordered, transactional, read-committed, manual-commit')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('--render', '--render', [CompletionResultType]::ParameterName, 'Run helm and kustomize, and read each values file and overlay as an environment')
            [CompletionResult]::new('--as-written', '--as-written', [CompletionResultType]::ParameterName, 'Let --require accept what the files say, although Vault or a Secret could override it')
            [CompletionResult]::new('--failing', '--failing', [CompletionResultType]::ParameterName, 'List only the clients that fail the policy or are not proved to meet it')
            [CompletionResult]::new('--tests', '--tests', [CompletionResultType]::ParameterName, 'Also list the clients of tests')
            [CompletionResult]::new('-v', '-v', [CompletionResultType]::ParameterName, 'Show the line or default responsible for each "no" and "unknown"')
            [CompletionResult]::new('--verbose', '--verbose', [CompletionResultType]::ParameterName, 'Show the line or default responsible for each "no" and "unknown"')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;effective' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--keys', '--keys', [CompletionResultType]::ParameterName, 'Show only these keys')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format; properties prints a file that pins every value')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('--all', '--all', [CompletionResultType]::ParameterName, 'Also show settings that have their default value')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;upgrade' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--to', '--to', [CompletionResultType]::ParameterName, 'The target release [default: the newest known; with --from-base, the current one]')
            [CompletionResult]::new('--from-base', '--from-base', [CompletionResultType]::ParameterName, 'Read the previous release from ackward.toml, build files and images at the merge base with REV')
            [CompletionResult]::new('--want', '--want', [CompletionResultType]::ParameterName, 'Add to the report the earliest release that gives a guarantee, e.g. idempotent, acks-all or acknowledged_by=leader')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format')
            [CompletionResult]::new('--broker', '--broker', [CompletionResultType]::ParameterName, 'Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input')
            [CompletionResult]::new('--broker-set', '--broker-set', [CompletionResultType]::ParameterName, 'A broker setting; can be repeated')
            [CompletionResult]::new('--broker-version', '--broker-version', [CompletionResultType]::ParameterName, 'The broker release, whose defaults then apply')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--from', '--from', [CompletionResultType]::ParameterName, 'The current release [default: from ackward.toml or the build files]')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('--path', '--path', [CompletionResultType]::ParameterName, 'Show the release that introduces each change')
            [CompletionResult]::new('--still-starts', '--still-starts', [CompletionResultType]::ParameterName, 'Show the newest release that accepts the files unchanged')
            [CompletionResult]::new('--pin', '--pin', [CompletionResultType]::ParameterName, 'Show the settings that preserve the current behaviour')
            [CompletionResult]::new('--adopt', '--adopt', [CompletionResultType]::ParameterName, 'Show the settings that equal the new default')
            [CompletionResult]::new('--fix', '--fix', [CompletionResultType]::ParameterName, 'Add the settings from --pin, or remove those from --adopt')
            [CompletionResult]::new('--diff', '--diff', [CompletionResultType]::ParameterName, 'Print the changes of --fix as a diff without writing them')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;diff' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--from', '--from', [CompletionResultType]::ParameterName, 'The release of the left file [default: --client]')
            [CompletionResult]::new('--to', '--to', [CompletionResultType]::ParameterName, 'The release of the right file')
            [CompletionResult]::new('--from-profile', '--from-profile', [CompletionResultType]::ParameterName, 'The active profiles of the left side; "" for none [default: --profile]')
            [CompletionResult]::new('--to-profile', '--to-profile', [CompletionResultType]::ParameterName, 'The active profiles of the right side')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;explain' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--broker', '--broker', [CompletionResultType]::ParameterName, 'Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input')
            [CompletionResult]::new('--broker-set', '--broker-set', [CompletionResultType]::ParameterName, 'A broker setting; can be repeated')
            [CompletionResult]::new('--broker-version', '--broker-version', [CompletionResultType]::ParameterName, 'The broker release, whose defaults then apply')
            [CompletionResult]::new('--for', '--for', [CompletionResultType]::ParameterName, 'Application type; supplies its documented defaults')
            [CompletionResult]::new('--commit-interval', '--commit-interval', [CompletionResultType]::ParameterName, 'Time between commits (loop: processing time; Flink: checkpoint interval)')
            [CompletionResult]::new('--processing-time', '--processing-time', [CompletionResultType]::ParameterName, 'Time between commits (loop: processing time; Flink: checkpoint interval)')
            [CompletionResult]::new('--checkpoint-interval', '--checkpoint-interval', [CompletionResultType]::ParameterName, 'Time between commits (loop: processing time; Flink: checkpoint interval)')
            [CompletionResult]::new('--commit-latency', '--commit-latency', [CompletionResultType]::ParameterName, 'Slowest commit, p99.9 (Flink: longest checkpoint)')
            [CompletionResult]::new('--longest-checkpoint', '--longest-checkpoint', [CompletionResultType]::ParameterName, 'Slowest commit, p99.9 (Flink: longest checkpoint)')
            [CompletionResult]::new('--restart', '--restart', [CompletionResultType]::ParameterName, 'Longest time until a replacement process runs')
            [CompletionResult]::new('--pause', '--pause', [CompletionResultType]::ParameterName, 'Longest interruption of a running client, such as GC or an outage; also checks the client''s own limits')
            [CompletionResult]::new('--visibility', '--visibility', [CompletionResultType]::ParameterName, 'Longest acceptable delay before consumers see a committed record')
            [CompletionResult]::new('--sweep', '--sweep', [CompletionResultType]::ParameterName, 'How often the broker checks for timed-out transactions [default: 10s, or the broker release''s]')
            [CompletionResult]::new('--broker-max', '--broker-max', [CompletionResultType]::ParameterName, 'The broker''s transaction.max.timeout.ms [default: 900s]')
            [CompletionResult]::new('--headroom', '--headroom', [CompletionResultType]::ParameterName, 'Safety factor applied to the worst case [default: 2]')
            [CompletionResult]::new('--timeout', '--timeout', [CompletionResultType]::ParameterName, 'A transaction.timeout.ms to check')
            [CompletionResult]::new('--max-poll-interval', '--max-poll-interval', [CompletionResultType]::ParameterName, 'max.poll.interval.ms of the loop''s consumer [default: 300s, with --for loop or spring]')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('-v', '-v', [CompletionResultType]::ParameterName, 'Print the general text even if the files show a cause')
            [CompletionResult]::new('--verbose', '--verbose', [CompletionResultType]::ParameterName, 'Print the general text even if the files show a cause')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;simulate' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--exclude', '--exclude', [CompletionResultType]::ParameterName, 'Skip files and directories that match this pattern (.gitignore syntax); can be repeated')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--role', '--role', [CompletionResultType]::ParameterName, 'The role of the files, if it cannot be detected from their content')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority [default: each in turn]')
            [CompletionResult]::new('--stdin-filename', '--stdin-filename', [CompletionResultType]::ParameterName, 'File name for standard input; without a PATH, read standard input')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--fault', '--fault', [CompletionResultType]::ParameterName, 'The failure to show as a sequence diagram [default: a table of all]')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format')
            [CompletionResult]::new('--broker', '--broker', [CompletionResultType]::ParameterName, 'Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input')
            [CompletionResult]::new('--broker-set', '--broker-set', [CompletionResultType]::ParameterName, 'A broker setting; can be repeated')
            [CompletionResult]::new('--broker-version', '--broker-version', [CompletionResultType]::ParameterName, 'The broker release, whose defaults then apply')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--complete', '--complete', [CompletionResultType]::ParameterName, 'Treat each file as the complete configuration and report missing required settings')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;rules' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format; list prints one id per line, and markdown the full entries')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help')
            break
        }
        'ackward;schema' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;txn-window' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--for', '--for', [CompletionResultType]::ParameterName, 'Application type')
            [CompletionResult]::new('--commit-interval', '--commit-interval', [CompletionResultType]::ParameterName, 'Time between commits')
            [CompletionResult]::new('--processing-time', '--processing-time', [CompletionResultType]::ParameterName, 'Time between commits')
            [CompletionResult]::new('--checkpoint-interval', '--checkpoint-interval', [CompletionResultType]::ParameterName, 'Time between commits')
            [CompletionResult]::new('--commit-latency', '--commit-latency', [CompletionResultType]::ParameterName, 'Slowest commit')
            [CompletionResult]::new('--longest-checkpoint', '--longest-checkpoint', [CompletionResultType]::ParameterName, 'Slowest commit')
            [CompletionResult]::new('--restart', '--restart', [CompletionResultType]::ParameterName, 'Longest time until a replacement process runs')
            [CompletionResult]::new('--pause', '--pause', [CompletionResultType]::ParameterName, 'Or the longest interruption of a running client')
            [CompletionResult]::new('--visibility', '--visibility', [CompletionResultType]::ParameterName, 'Longest delay that consumers accept')
            [CompletionResult]::new('--sweep', '--sweep', [CompletionResultType]::ParameterName, 'How often the broker checks for timed-out transactions [default: 10s, or the broker release''s]')
            [CompletionResult]::new('--broker-max', '--broker-max', [CompletionResultType]::ParameterName, 'The broker''s transaction.max.timeout.ms [default: 900s]')
            [CompletionResult]::new('--headroom', '--headroom', [CompletionResultType]::ParameterName, 'Safety factor applied to the worst case [default: 2]')
            [CompletionResult]::new('--timeout', '--timeout', [CompletionResultType]::ParameterName, 'A transaction.timeout.ms to check')
            [CompletionResult]::new('--max-poll-interval', '--max-poll-interval', [CompletionResultType]::ParameterName, 'max.poll.interval.ms of the loop''s consumer [default: 300s, with --for loop or spring]')
            [CompletionResult]::new('--latencies', '--latencies', [CompletionResultType]::ParameterName, 'Measured commits: a column of latencies, a Prometheus query result, or Flink''s checkpoint statistics or log')
            [CompletionResult]::new('--latency-column', '--latency-column', [CompletionResultType]::ParameterName, 'The latency column, by name or number')
            [CompletionResult]::new('--latency-percentile', '--latency-percentile', [CompletionResultType]::ParameterName, 'The latency percentile to use [default: p99.9]')
            [CompletionResult]::new('--latency-unit', '--latency-unit', [CompletionResultType]::ParameterName, 'Unit for latencies without one [default: from the column header, or ms]')
            [CompletionResult]::new('--producer', '--producer', [CompletionResultType]::ParameterName, 'Check the effective timeout of this producer file')
            [CompletionResult]::new('--consumer', '--consumer', [CompletionResultType]::ParameterName, 'Take max.poll.interval.ms from this consumer file')
            [CompletionResult]::new('--streams', '--streams', [CompletionResultType]::ParameterName, 'Take commit.interval.ms and the timeout from this Kafka Streams file')
            [CompletionResult]::new('--worker', '--worker', [CompletionResultType]::ParameterName, 'Take offset.flush.interval.ms and the timeout from this Connect worker file')
            [CompletionResult]::new('--connector', '--connector', [CompletionResultType]::ParameterName, 'Take the transaction boundary and the timeout from this source connector file')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--kafka-version', '--kafka-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--client-version', '--client-version', [CompletionResultType]::ParameterName, 'The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto')
            [CompletionResult]::new('--profile', '--profile', [CompletionResultType]::ParameterName, 'Activate these application profiles, the last with the highest priority')
            [CompletionResult]::new('--pipeline', '--pipeline', [CompletionResultType]::ParameterName, 'Use only this pipeline from ackward.toml; with --save, also the name of a new one')
            [CompletionResult]::new('--config', '--config', [CompletionResultType]::ParameterName, 'Use this configuration file instead of the nearest ackward.toml')
            [CompletionResult]::new('--broker', '--broker', [CompletionResultType]::ParameterName, 'Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input')
            [CompletionResult]::new('--broker-set', '--broker-set', [CompletionResultType]::ParameterName, 'A broker setting; can be repeated')
            [CompletionResult]::new('--broker-version', '--broker-version', [CompletionResultType]::ParameterName, 'The broker release, whose defaults then apply')
            [CompletionResult]::new('--vary', '--vary', [CompletionResultType]::ParameterName, 'Vary an input over a range or a list, e.g. pause=60s..720s/60s or pause=3m,6m; repeatable')
            [CompletionResult]::new('--format', '--format', [CompletionResultType]::ParameterName, 'Output format')
            [CompletionResult]::new('-o', '-o', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--output', '--output', [CompletionResultType]::ParameterName, 'Write the report to this file')
            [CompletionResult]::new('--isolated', '--isolated', [CompletionResultType]::ParameterName, 'Ignore ackward.toml and build files')
            [CompletionResult]::new('--check', '--check', [CompletionResultType]::ParameterName, 'Exit with 1 if the window does not fit')
            [CompletionResult]::new('--fail-on-unchecked', '--fail-on-unchecked', [CompletionResultType]::ParameterName, 'With --check, exit with 2 if the window of a client could not be checked')
            [CompletionResult]::new('--fix', '--fix', [CompletionResultType]::ParameterName, 'Write the timeout and the client''s limits')
            [CompletionResult]::new('--save', '--save', [CompletionResultType]::ParameterName, 'Save the inputs, for `ackward check` and its hook')
            [CompletionResult]::new('--unsafe-fixes', '--unsafe-fixes', [CompletionResultType]::ParameterName, 'Let --fix and --diff make risky edits, such as lowering a Flink timeout or raising that of another client')
            [CompletionResult]::new('--diff', '--diff', [CompletionResultType]::ParameterName, 'Print the changes of --fix without writing them')
            [CompletionResult]::new('-v', '-v', [CompletionResultType]::ParameterName, 'Also print the source of each input')
            [CompletionResult]::new('--verbose', '--verbose', [CompletionResultType]::ParameterName, 'Also print the source of each input')
            [CompletionResult]::new('-q', '-q', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('--quiet', '--quiet', [CompletionResultType]::ParameterName, 'Hide notes')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;init' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--client', '--client', [CompletionResultType]::ParameterName, 'The client release, if no build file names it; takes the values of `check --client`')
            [CompletionResult]::new('--hook', '--hook', [CompletionResultType]::ParameterName, 'Also install git''s pre-commit and pre-merge-commit hooks; keeps an existing ackward.toml')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help')
            break
        }
        'ackward;lsp' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('--baseline', '--baseline', [CompletionResultType]::ParameterName, 'Report only findings that are not in this baseline, if the workspace folder has it')
            [CompletionResult]::new('--stdio', '--stdio', [CompletionResultType]::ParameterName, 'Use standard input and output (the default; some editors pass this flag)')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help')
            break
        }
        'ackward;completions' {
            [CompletionResult]::new('--color', '--color', [CompletionResultType]::ParameterName, 'Colour the output')
            [CompletionResult]::new('-h', '-h', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            [CompletionResult]::new('--help', '--help', [CompletionResultType]::ParameterName, 'Print help (see more with ''--help'')')
            break
        }
        'ackward;help' {
            [CompletionResult]::new('check', 'check', [CompletionResultType]::ParameterValue, 'Check client configuration (the default command)')
            [CompletionResult]::new('guarantees', 'guarantees', [CompletionResultType]::ParameterValue, 'List each producer and consumer with its delivery guarantees')
            [CompletionResult]::new('effective', 'effective', [CompletionResultType]::ParameterValue, 'Show each client''s effective values and where they come from')
            [CompletionResult]::new('upgrade', 'upgrade', [CompletionResultType]::ParameterValue, 'Show what another client release changes for the same files')
            [CompletionResult]::new('diff', 'diff', [CompletionResultType]::ParameterValue, 'Compare the effective values of two files, releases or profiles')
            [CompletionResult]::new('explain', 'explain', [CompletionResultType]::ParameterValue, 'Explain an error, a rule, a setting or a topic')
            [CompletionResult]::new('simulate', 'simulate', [CompletionResultType]::ParameterValue, 'Show what a failure does to the records of a producer')
            [CompletionResult]::new('rules', 'rules', [CompletionResultType]::ParameterValue, 'List the rules')
            [CompletionResult]::new('schema', 'schema', [CompletionResultType]::ParameterValue, 'Print the JSON schema of an output or an input')
            [CompletionResult]::new('txn-window', 'txn-window', [CompletionResultType]::ParameterValue, 'Calculate or check transaction.timeout.ms')
            [CompletionResult]::new('init', 'init', [CompletionResultType]::ParameterValue, 'Create an ackward.toml, and install the commit hook')
            [CompletionResult]::new('lsp', 'lsp', [CompletionResultType]::ParameterValue, 'Run the language server for editors')
            [CompletionResult]::new('completions', 'completions', [CompletionResultType]::ParameterValue, 'Print completions for a shell, or the manual page')
            [CompletionResult]::new('help', 'help', [CompletionResultType]::ParameterValue, 'Print this message or the help of the given subcommand(s)')
            break
        }
        'ackward;help;check' {
            break
        }
        'ackward;help;guarantees' {
            break
        }
        'ackward;help;effective' {
            break
        }
        'ackward;help;upgrade' {
            break
        }
        'ackward;help;diff' {
            break
        }
        'ackward;help;explain' {
            break
        }
        'ackward;help;simulate' {
            break
        }
        'ackward;help;rules' {
            break
        }
        'ackward;help;schema' {
            break
        }
        'ackward;help;txn-window' {
            break
        }
        'ackward;help;init' {
            break
        }
        'ackward;help;lsp' {
            break
        }
        'ackward;help;completions' {
            break
        }
        'ackward;help;help' {
            break
        }
    })

    $completions.Where{ $_.CompletionText -like "$wordToComplete*" } |
        Sort-Object -Property ListItemText
}
