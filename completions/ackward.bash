_ackward() {
    local i cur prev opts cmd
    COMPREPLY=()
    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
        cur="$2"
    else
        cur="${COMP_WORDS[COMP_CWORD]}"
    fi
    prev="$3"
    cmd=""
    opts=""

    for i in "${COMP_WORDS[@]:0:COMP_CWORD}"
    do
        case "${cmd},${i}" in
            ",$1")
                cmd="ackward"
                ;;
            ackward,check)
                cmd="ackward__subcmd__check"
                ;;
            ackward,completions)
                cmd="ackward__subcmd__completions"
                ;;
            ackward,diff)
                cmd="ackward__subcmd__diff"
                ;;
            ackward,effective)
                cmd="ackward__subcmd__effective"
                ;;
            ackward,explain)
                cmd="ackward__subcmd__explain"
                ;;
            ackward,guarantees)
                cmd="ackward__subcmd__guarantees"
                ;;
            ackward,help)
                cmd="ackward__subcmd__help"
                ;;
            ackward,init)
                cmd="ackward__subcmd__init"
                ;;
            ackward,lsp)
                cmd="ackward__subcmd__lsp"
                ;;
            ackward,rules)
                cmd="ackward__subcmd__rules"
                ;;
            ackward,schema)
                cmd="ackward__subcmd__schema"
                ;;
            ackward,simulate)
                cmd="ackward__subcmd__simulate"
                ;;
            ackward,txn-window)
                cmd="ackward__subcmd__txn__subcmd__window"
                ;;
            ackward,upgrade)
                cmd="ackward__subcmd__upgrade"
                ;;
            ackward__subcmd__help,check)
                cmd="ackward__subcmd__help__subcmd__check"
                ;;
            ackward__subcmd__help,completions)
                cmd="ackward__subcmd__help__subcmd__completions"
                ;;
            ackward__subcmd__help,diff)
                cmd="ackward__subcmd__help__subcmd__diff"
                ;;
            ackward__subcmd__help,effective)
                cmd="ackward__subcmd__help__subcmd__effective"
                ;;
            ackward__subcmd__help,explain)
                cmd="ackward__subcmd__help__subcmd__explain"
                ;;
            ackward__subcmd__help,guarantees)
                cmd="ackward__subcmd__help__subcmd__guarantees"
                ;;
            ackward__subcmd__help,help)
                cmd="ackward__subcmd__help__subcmd__help"
                ;;
            ackward__subcmd__help,init)
                cmd="ackward__subcmd__help__subcmd__init"
                ;;
            ackward__subcmd__help,lsp)
                cmd="ackward__subcmd__help__subcmd__lsp"
                ;;
            ackward__subcmd__help,rules)
                cmd="ackward__subcmd__help__subcmd__rules"
                ;;
            ackward__subcmd__help,schema)
                cmd="ackward__subcmd__help__subcmd__schema"
                ;;
            ackward__subcmd__help,simulate)
                cmd="ackward__subcmd__help__subcmd__simulate"
                ;;
            ackward__subcmd__help,txn-window)
                cmd="ackward__subcmd__help__subcmd__txn__subcmd__window"
                ;;
            ackward__subcmd__help,upgrade)
                cmd="ackward__subcmd__help__subcmd__upgrade"
                ;;
            *)
                ;;
        esac
    done

    case "${cmd}" in
        ackward)
            opts="-o -q -v -h -V --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --render --diff-base --tracked --staged --baseline --no-baseline --write-baseline --reason --format --output --fail-on --fail-on-unchecked --statistics --show-info --show-suppressed --code-scanning --quiet --verbose --require --as-written --select --ignore --preview --broker --broker-set --broker-version --fix --unsafe-fixes --diff --add-suppressions --show-settings --color --help --version check guarantees effective upgrade diff explain simulate rules schema txn-window init lsp completions help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 1 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --diff-base)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --baseline)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --write-baseline)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --reason)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text concise json sarif github gitlab junit checkstyle rdjson markdown" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --fail-on)
                    COMPREPLY=($(compgen -W "error warning info never" -- "${cur}"))
                    return 0
                    ;;
                --require)
                    COMPREPLY=($(compgen -W "acks-all idempotent ordered transactional read-committed manual-commit" -- "${cur}"))
                    return 0
                    ;;
                --select)
                    COMPREPLY=($(compgen -W "aborted-records-returned acknowledgment-without-manual-mode acks-below-min-insync-replicas acks-one-by-default acks-zero-by-default acks-zero-replaced address-scheme-ignored aliases-conflict application-id-no-topic-name application-id-shared assignor-twice assignors-mixed auto-commit-before-processing auto-commit-behind-transactions auto-commit-interval-unread auto-commit-overtakes-commit auto-commit-without-group-id auto-offset-reset-old-value azure-idle-connections backslash-eaten bare-key-misses-tasks batch-size-above-buffer-memory binder-default-acks binder-servers-in-configuration binder-transaction-with-default-acks binding-rejects-setting binding-setting-misplaced bootstrap-address-malformed bootstrap-port-of-zookeeper bootstrap-separator bootstrap-servers-missing bootstrap-twice bootstrap-without-address broken-syntax broker-key-in-client broker-sends-clients-home brokers-of-one-binding brokers-without-feature buffer-memory-below-request-size byte-order-mark callback-handler-mismatch callback-handler-missing channel-auto-commit channel-default-acks channel-for-both-ways channel-strategy-unknown channel-without-connector checkpoints-under-other-names class-named-for-other-use class-not-found class-of-wrong-kind classic-keys-ignored client-id-no-jmx-name client-key-in-broker client-release-unknown cluster-unknown compose-interpolation-invalid config-provider-path-relative config-provider-undeclared config-provider-unusable conflict-marker connect-class-not-found connect-clusters-share-group connect-key-in-client connect-serializer-replaced connector-key-without-override consumer-factory-ignored continuation-lost converter-settings-unread converter-without-registry copies-above-brokers crc-check-off created-topics-below-request-size database-transaction-manager-lost dead-letters-without-use default-api-timeout-too-short delivery-timeout-too-short dependent-setting-missing deserializer-of-pair-missing distributed-key-in-standalone dns-lookup-default-deprecated doc-constant-as-key duplicate-key endpoint-identification-unknown event-hubs-user-unknown exactly-once-not-offered exactly-once-on-one-node exactly-once-reads-uncommitted fetch-minimum-above-maximum fetch-wait-not-below-request-timeout flink-checkpoints-at-least-once flink-offset-reset-missing flink-offset-reset-replaced flink-option-invalid flink-prefix-missing flink-prefix-shared flink-sink-without-checkpoints flink-source-rejects-setting flink-timeout-below-interval flink-timeout-below-restart flow-not-enabled framework-key-missing framework-value-refused group-id-deprecated-empty group-id-empty group-instance-id-malformed guarantee-lost gzip-level-unread heartbeat-above-third-of-session heartbeat-negative heartbeat-not-below-session history-not-secured history-under-old-name home-not-expanded host-name-unchecked idempotence-above-five-in-flight idempotence-above-one-in-flight idempotence-default-not-applied idempotence-silently-off idempotence-silently-off-by-in-flight idempotence-silently-off-by-retries idempotence-with-old-message-format idempotence-without-acks-all idempotence-without-retries idempotent-write-not-granted idle-connection-below-poll-interval idle-connection-below-request-timeout image-variable-ignored image-variable-missing incremental-buffer-with-compression inline-comment invisible-character isolation-level-not-lower-case jaas-config-malformed jaas-config-missing jaas-cut-off kerberos-service-name-conflict kerberos-service-name-missing kerberos-settings-unread key-deserializer-of-pair-missing key-forbidden-in-share-group key-in-other-style key-misses-mirrored-records key-of-earlier-release key-of-later-release key-of-operator key-of-other-client key-of-other-group-protocol key-serializer-of-pair-missing key-unknown-to-spring layers-undeclared librdkafka-name limit-below-related-setting linger-above-message-timeout list-element-empty list-in-map-of-texts listener-refused login-fails login-module-mismatch login-module-not-allowed login-module-without-credentials lz4-level-unread malformed-escape manual-ack-with-auto-commit metrics-reporter-unusable micronaut-value-null mirror-away-from-workers mirror-without-source mirrored-topic-excluded misspelt-class misspelt-key nested-value network-thread-without-time not-checked null-value number-misread oauth-address-not-allowed oauth-settings-unread oauth-token-missing offsets-never-committed old-client-name old-timeout-in-effect option-rejected-by-spark override-needs-policy override-not-allowed override-prefix-in-worker overruled-by-spring partitioner-deprecated partitioner-settings-unread password-in-clear pattern-like-a-shells pause-reaches-client-limit payload-encoded-twice placeholder-not-checked poll-interval-below-records poll-interval-below-session port-of-other-protocol predicate-unlisted prefixed-key-ignored prefixed-key-of-other-client profile-property-invalid properties-defaults-ignored protocol-version-too-old quorum-refused quoted-key quoted-value rack-aware-partitioner-without-rack read-committed-with-auto-commit read-uncommitted-behind-transactions rebootstrap-trigger-unread records-mirrored-in-a-circle registry-address-without-scheme registry-login-unread remote-assignor-ignored reordering-possible request-size-above-broker-maximum request-size-above-default-maximum request-timeout-below-session required-key-missing requirement-not-met requirement-not-proved rest-host-name-missing retries-left-at-zero retries-reorder-records retries-with-acks-zero retries-without-idempotence retry-backoff-above-maximum sasl-mechanism-empty sasl-mechanism-unknown sasl-settings-unread sasl-tuning-unread scala-client section-header security-protocol-missing security-settings-without-protocol security-tuning-without-protocol separator-missing separator-twice serializer-of-pair-missing serializer-setting-missing session-timeout-above-broker-maximum session-timeout-above-default-maximum session-timeout-below-broker-minimum session-timeout-below-default-minimum session-timeout-for-slow-processing setting-not-passed-on setting-unread-by-quarkus setting-without-effect settings-incompatible setup-timeout-above-maximum share-consumer-without-group-id shell-assignment sink-in-group-of-worker sink-topics-unclear spring-value-invalid state-in-temporary-folder store-path-with-scheme store-settings-contradict store-type-mismatch streams-class-unusable streams-commit-interval-too-long streams-guarantee-unknown streams-key-in-client streams-refuses-client-setting streams-replication-below-min-insync streams-setting-overridden streams-settings-clash strimzi-field-missing string-not-converted suppression-malformed suppression-unknown-rule suppression-unused suppression-without-reason swallowed-line sync-producer-without-results task-without-transactions tasks-not-secured timeout-above-transaction-timeout tls-name-unknown tls-settings-unread token-in-clear topic-group-unlisted topic-key-in-client topics-with-one-copy transaction-boundary-above-timeout transaction-log-never-in-sync transaction-log-unavailable transaction-never-expires transaction-timeout-above-broker-maximum transaction-timeout-above-default-maximum transaction-timeout-below-one-second transaction-timeout-does-not-fit transaction-timeout-hangs transaction-timeout-not-positive transaction-timeout-without-transactional-id transactional-id-random transactional-id-shared transactional-without-idempotence transformation-unlisted transformation-without-type trusted-packages-quoted two-phase-commit-does-nothing two-phase-commit-with-timeout unknown-key-rejected utf16 value-empty value-not-a-boolean value-not-a-number value-not-accepted value-of-wrong-type value-out-of-range value-rejected-later variable-ends-image worker-key-in-connector worker-key-missing write-after-construction zstd-level-unread" -- "${cur}"))
                    return 0
                    ;;
                --ignore)
                    COMPREPLY=($(compgen -W "aborted-records-returned acknowledgment-without-manual-mode acks-below-min-insync-replicas acks-one-by-default acks-zero-by-default acks-zero-replaced address-scheme-ignored aliases-conflict application-id-no-topic-name application-id-shared assignor-twice assignors-mixed auto-commit-before-processing auto-commit-behind-transactions auto-commit-interval-unread auto-commit-overtakes-commit auto-commit-without-group-id auto-offset-reset-old-value azure-idle-connections backslash-eaten bare-key-misses-tasks batch-size-above-buffer-memory binder-default-acks binder-servers-in-configuration binder-transaction-with-default-acks binding-rejects-setting binding-setting-misplaced bootstrap-address-malformed bootstrap-port-of-zookeeper bootstrap-separator bootstrap-servers-missing bootstrap-twice bootstrap-without-address broken-syntax broker-key-in-client broker-sends-clients-home brokers-of-one-binding brokers-without-feature buffer-memory-below-request-size byte-order-mark callback-handler-mismatch callback-handler-missing channel-auto-commit channel-default-acks channel-for-both-ways channel-strategy-unknown channel-without-connector checkpoints-under-other-names class-named-for-other-use class-not-found class-of-wrong-kind classic-keys-ignored client-id-no-jmx-name client-key-in-broker client-release-unknown cluster-unknown compose-interpolation-invalid config-provider-path-relative config-provider-undeclared config-provider-unusable conflict-marker connect-class-not-found connect-clusters-share-group connect-key-in-client connect-serializer-replaced connector-key-without-override consumer-factory-ignored continuation-lost converter-settings-unread converter-without-registry copies-above-brokers crc-check-off created-topics-below-request-size database-transaction-manager-lost dead-letters-without-use default-api-timeout-too-short delivery-timeout-too-short dependent-setting-missing deserializer-of-pair-missing distributed-key-in-standalone dns-lookup-default-deprecated doc-constant-as-key duplicate-key endpoint-identification-unknown event-hubs-user-unknown exactly-once-not-offered exactly-once-on-one-node exactly-once-reads-uncommitted fetch-minimum-above-maximum fetch-wait-not-below-request-timeout flink-checkpoints-at-least-once flink-offset-reset-missing flink-offset-reset-replaced flink-option-invalid flink-prefix-missing flink-prefix-shared flink-sink-without-checkpoints flink-source-rejects-setting flink-timeout-below-interval flink-timeout-below-restart flow-not-enabled framework-key-missing framework-value-refused group-id-deprecated-empty group-id-empty group-instance-id-malformed guarantee-lost gzip-level-unread heartbeat-above-third-of-session heartbeat-negative heartbeat-not-below-session history-not-secured history-under-old-name home-not-expanded host-name-unchecked idempotence-above-five-in-flight idempotence-above-one-in-flight idempotence-default-not-applied idempotence-silently-off idempotence-silently-off-by-in-flight idempotence-silently-off-by-retries idempotence-with-old-message-format idempotence-without-acks-all idempotence-without-retries idempotent-write-not-granted idle-connection-below-poll-interval idle-connection-below-request-timeout image-variable-ignored image-variable-missing incremental-buffer-with-compression inline-comment invisible-character isolation-level-not-lower-case jaas-config-malformed jaas-config-missing jaas-cut-off kerberos-service-name-conflict kerberos-service-name-missing kerberos-settings-unread key-deserializer-of-pair-missing key-forbidden-in-share-group key-in-other-style key-misses-mirrored-records key-of-earlier-release key-of-later-release key-of-operator key-of-other-client key-of-other-group-protocol key-serializer-of-pair-missing key-unknown-to-spring layers-undeclared librdkafka-name limit-below-related-setting linger-above-message-timeout list-element-empty list-in-map-of-texts listener-refused login-fails login-module-mismatch login-module-not-allowed login-module-without-credentials lz4-level-unread malformed-escape manual-ack-with-auto-commit metrics-reporter-unusable micronaut-value-null mirror-away-from-workers mirror-without-source mirrored-topic-excluded misspelt-class misspelt-key nested-value network-thread-without-time not-checked null-value number-misread oauth-address-not-allowed oauth-settings-unread oauth-token-missing offsets-never-committed old-client-name old-timeout-in-effect option-rejected-by-spark override-needs-policy override-not-allowed override-prefix-in-worker overruled-by-spring partitioner-deprecated partitioner-settings-unread password-in-clear pattern-like-a-shells pause-reaches-client-limit payload-encoded-twice placeholder-not-checked poll-interval-below-records poll-interval-below-session port-of-other-protocol predicate-unlisted prefixed-key-ignored prefixed-key-of-other-client profile-property-invalid properties-defaults-ignored protocol-version-too-old quorum-refused quoted-key quoted-value rack-aware-partitioner-without-rack read-committed-with-auto-commit read-uncommitted-behind-transactions rebootstrap-trigger-unread records-mirrored-in-a-circle registry-address-without-scheme registry-login-unread remote-assignor-ignored reordering-possible request-size-above-broker-maximum request-size-above-default-maximum request-timeout-below-session required-key-missing requirement-not-met requirement-not-proved rest-host-name-missing retries-left-at-zero retries-reorder-records retries-with-acks-zero retries-without-idempotence retry-backoff-above-maximum sasl-mechanism-empty sasl-mechanism-unknown sasl-settings-unread sasl-tuning-unread scala-client section-header security-protocol-missing security-settings-without-protocol security-tuning-without-protocol separator-missing separator-twice serializer-of-pair-missing serializer-setting-missing session-timeout-above-broker-maximum session-timeout-above-default-maximum session-timeout-below-broker-minimum session-timeout-below-default-minimum session-timeout-for-slow-processing setting-not-passed-on setting-unread-by-quarkus setting-without-effect settings-incompatible setup-timeout-above-maximum share-consumer-without-group-id shell-assignment sink-in-group-of-worker sink-topics-unclear spring-value-invalid state-in-temporary-folder store-path-with-scheme store-settings-contradict store-type-mismatch streams-class-unusable streams-commit-interval-too-long streams-guarantee-unknown streams-key-in-client streams-refuses-client-setting streams-replication-below-min-insync streams-setting-overridden streams-settings-clash strimzi-field-missing string-not-converted suppression-malformed suppression-unknown-rule suppression-unused suppression-without-reason swallowed-line sync-producer-without-results task-without-transactions tasks-not-secured timeout-above-transaction-timeout tls-name-unknown tls-settings-unread token-in-clear topic-group-unlisted topic-key-in-client topics-with-one-copy transaction-boundary-above-timeout transaction-log-never-in-sync transaction-log-unavailable transaction-never-expires transaction-timeout-above-broker-maximum transaction-timeout-above-default-maximum transaction-timeout-below-one-second transaction-timeout-does-not-fit transaction-timeout-hangs transaction-timeout-not-positive transaction-timeout-without-transactional-id transactional-id-random transactional-id-shared transactional-without-idempotence transformation-unlisted transformation-without-type trusted-packages-quoted two-phase-commit-does-nothing two-phase-commit-with-timeout unknown-key-rejected utf16 value-empty value-not-a-boolean value-not-a-number value-not-accepted value-of-wrong-type value-out-of-range value-rejected-later variable-ends-image worker-key-in-connector worker-key-missing write-after-construction zstd-level-unread" -- "${cur}"))
                    return 0
                    ;;
                --broker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker-set)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-version)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --add-suppressions)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --show-settings)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__check)
            opts="-o -q -v -h --color --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --render --diff-base --tracked --staged --baseline --no-baseline --write-baseline --reason --format --output --fail-on --fail-on-unchecked --statistics --show-info --show-suppressed --code-scanning --quiet --verbose --require --as-written --select --ignore --preview --broker --broker-set --broker-version --fix --unsafe-fixes --diff --add-suppressions --show-settings --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --diff-base)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --baseline)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --write-baseline)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --reason)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text concise json sarif github gitlab junit checkstyle rdjson markdown" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --fail-on)
                    COMPREPLY=($(compgen -W "error warning info never" -- "${cur}"))
                    return 0
                    ;;
                --require)
                    COMPREPLY=($(compgen -W "acks-all idempotent ordered transactional read-committed manual-commit" -- "${cur}"))
                    return 0
                    ;;
                --select)
                    COMPREPLY=($(compgen -W "aborted-records-returned acknowledgment-without-manual-mode acks-below-min-insync-replicas acks-one-by-default acks-zero-by-default acks-zero-replaced address-scheme-ignored aliases-conflict application-id-no-topic-name application-id-shared assignor-twice assignors-mixed auto-commit-before-processing auto-commit-behind-transactions auto-commit-interval-unread auto-commit-overtakes-commit auto-commit-without-group-id auto-offset-reset-old-value azure-idle-connections backslash-eaten bare-key-misses-tasks batch-size-above-buffer-memory binder-default-acks binder-servers-in-configuration binder-transaction-with-default-acks binding-rejects-setting binding-setting-misplaced bootstrap-address-malformed bootstrap-port-of-zookeeper bootstrap-separator bootstrap-servers-missing bootstrap-twice bootstrap-without-address broken-syntax broker-key-in-client broker-sends-clients-home brokers-of-one-binding brokers-without-feature buffer-memory-below-request-size byte-order-mark callback-handler-mismatch callback-handler-missing channel-auto-commit channel-default-acks channel-for-both-ways channel-strategy-unknown channel-without-connector checkpoints-under-other-names class-named-for-other-use class-not-found class-of-wrong-kind classic-keys-ignored client-id-no-jmx-name client-key-in-broker client-release-unknown cluster-unknown compose-interpolation-invalid config-provider-path-relative config-provider-undeclared config-provider-unusable conflict-marker connect-class-not-found connect-clusters-share-group connect-key-in-client connect-serializer-replaced connector-key-without-override consumer-factory-ignored continuation-lost converter-settings-unread converter-without-registry copies-above-brokers crc-check-off created-topics-below-request-size database-transaction-manager-lost dead-letters-without-use default-api-timeout-too-short delivery-timeout-too-short dependent-setting-missing deserializer-of-pair-missing distributed-key-in-standalone dns-lookup-default-deprecated doc-constant-as-key duplicate-key endpoint-identification-unknown event-hubs-user-unknown exactly-once-not-offered exactly-once-on-one-node exactly-once-reads-uncommitted fetch-minimum-above-maximum fetch-wait-not-below-request-timeout flink-checkpoints-at-least-once flink-offset-reset-missing flink-offset-reset-replaced flink-option-invalid flink-prefix-missing flink-prefix-shared flink-sink-without-checkpoints flink-source-rejects-setting flink-timeout-below-interval flink-timeout-below-restart flow-not-enabled framework-key-missing framework-value-refused group-id-deprecated-empty group-id-empty group-instance-id-malformed guarantee-lost gzip-level-unread heartbeat-above-third-of-session heartbeat-negative heartbeat-not-below-session history-not-secured history-under-old-name home-not-expanded host-name-unchecked idempotence-above-five-in-flight idempotence-above-one-in-flight idempotence-default-not-applied idempotence-silently-off idempotence-silently-off-by-in-flight idempotence-silently-off-by-retries idempotence-with-old-message-format idempotence-without-acks-all idempotence-without-retries idempotent-write-not-granted idle-connection-below-poll-interval idle-connection-below-request-timeout image-variable-ignored image-variable-missing incremental-buffer-with-compression inline-comment invisible-character isolation-level-not-lower-case jaas-config-malformed jaas-config-missing jaas-cut-off kerberos-service-name-conflict kerberos-service-name-missing kerberos-settings-unread key-deserializer-of-pair-missing key-forbidden-in-share-group key-in-other-style key-misses-mirrored-records key-of-earlier-release key-of-later-release key-of-operator key-of-other-client key-of-other-group-protocol key-serializer-of-pair-missing key-unknown-to-spring layers-undeclared librdkafka-name limit-below-related-setting linger-above-message-timeout list-element-empty list-in-map-of-texts listener-refused login-fails login-module-mismatch login-module-not-allowed login-module-without-credentials lz4-level-unread malformed-escape manual-ack-with-auto-commit metrics-reporter-unusable micronaut-value-null mirror-away-from-workers mirror-without-source mirrored-topic-excluded misspelt-class misspelt-key nested-value network-thread-without-time not-checked null-value number-misread oauth-address-not-allowed oauth-settings-unread oauth-token-missing offsets-never-committed old-client-name old-timeout-in-effect option-rejected-by-spark override-needs-policy override-not-allowed override-prefix-in-worker overruled-by-spring partitioner-deprecated partitioner-settings-unread password-in-clear pattern-like-a-shells pause-reaches-client-limit payload-encoded-twice placeholder-not-checked poll-interval-below-records poll-interval-below-session port-of-other-protocol predicate-unlisted prefixed-key-ignored prefixed-key-of-other-client profile-property-invalid properties-defaults-ignored protocol-version-too-old quorum-refused quoted-key quoted-value rack-aware-partitioner-without-rack read-committed-with-auto-commit read-uncommitted-behind-transactions rebootstrap-trigger-unread records-mirrored-in-a-circle registry-address-without-scheme registry-login-unread remote-assignor-ignored reordering-possible request-size-above-broker-maximum request-size-above-default-maximum request-timeout-below-session required-key-missing requirement-not-met requirement-not-proved rest-host-name-missing retries-left-at-zero retries-reorder-records retries-with-acks-zero retries-without-idempotence retry-backoff-above-maximum sasl-mechanism-empty sasl-mechanism-unknown sasl-settings-unread sasl-tuning-unread scala-client section-header security-protocol-missing security-settings-without-protocol security-tuning-without-protocol separator-missing separator-twice serializer-of-pair-missing serializer-setting-missing session-timeout-above-broker-maximum session-timeout-above-default-maximum session-timeout-below-broker-minimum session-timeout-below-default-minimum session-timeout-for-slow-processing setting-not-passed-on setting-unread-by-quarkus setting-without-effect settings-incompatible setup-timeout-above-maximum share-consumer-without-group-id shell-assignment sink-in-group-of-worker sink-topics-unclear spring-value-invalid state-in-temporary-folder store-path-with-scheme store-settings-contradict store-type-mismatch streams-class-unusable streams-commit-interval-too-long streams-guarantee-unknown streams-key-in-client streams-refuses-client-setting streams-replication-below-min-insync streams-setting-overridden streams-settings-clash strimzi-field-missing string-not-converted suppression-malformed suppression-unknown-rule suppression-unused suppression-without-reason swallowed-line sync-producer-without-results task-without-transactions tasks-not-secured timeout-above-transaction-timeout tls-name-unknown tls-settings-unread token-in-clear topic-group-unlisted topic-key-in-client topics-with-one-copy transaction-boundary-above-timeout transaction-log-never-in-sync transaction-log-unavailable transaction-never-expires transaction-timeout-above-broker-maximum transaction-timeout-above-default-maximum transaction-timeout-below-one-second transaction-timeout-does-not-fit transaction-timeout-hangs transaction-timeout-not-positive transaction-timeout-without-transactional-id transactional-id-random transactional-id-shared transactional-without-idempotence transformation-unlisted transformation-without-type trusted-packages-quoted two-phase-commit-does-nothing two-phase-commit-with-timeout unknown-key-rejected utf16 value-empty value-not-a-boolean value-not-a-number value-not-accepted value-of-wrong-type value-out-of-range value-rejected-later variable-ends-image worker-key-in-connector worker-key-missing write-after-construction zstd-level-unread" -- "${cur}"))
                    return 0
                    ;;
                --ignore)
                    COMPREPLY=($(compgen -W "aborted-records-returned acknowledgment-without-manual-mode acks-below-min-insync-replicas acks-one-by-default acks-zero-by-default acks-zero-replaced address-scheme-ignored aliases-conflict application-id-no-topic-name application-id-shared assignor-twice assignors-mixed auto-commit-before-processing auto-commit-behind-transactions auto-commit-interval-unread auto-commit-overtakes-commit auto-commit-without-group-id auto-offset-reset-old-value azure-idle-connections backslash-eaten bare-key-misses-tasks batch-size-above-buffer-memory binder-default-acks binder-servers-in-configuration binder-transaction-with-default-acks binding-rejects-setting binding-setting-misplaced bootstrap-address-malformed bootstrap-port-of-zookeeper bootstrap-separator bootstrap-servers-missing bootstrap-twice bootstrap-without-address broken-syntax broker-key-in-client broker-sends-clients-home brokers-of-one-binding brokers-without-feature buffer-memory-below-request-size byte-order-mark callback-handler-mismatch callback-handler-missing channel-auto-commit channel-default-acks channel-for-both-ways channel-strategy-unknown channel-without-connector checkpoints-under-other-names class-named-for-other-use class-not-found class-of-wrong-kind classic-keys-ignored client-id-no-jmx-name client-key-in-broker client-release-unknown cluster-unknown compose-interpolation-invalid config-provider-path-relative config-provider-undeclared config-provider-unusable conflict-marker connect-class-not-found connect-clusters-share-group connect-key-in-client connect-serializer-replaced connector-key-without-override consumer-factory-ignored continuation-lost converter-settings-unread converter-without-registry copies-above-brokers crc-check-off created-topics-below-request-size database-transaction-manager-lost dead-letters-without-use default-api-timeout-too-short delivery-timeout-too-short dependent-setting-missing deserializer-of-pair-missing distributed-key-in-standalone dns-lookup-default-deprecated doc-constant-as-key duplicate-key endpoint-identification-unknown event-hubs-user-unknown exactly-once-not-offered exactly-once-on-one-node exactly-once-reads-uncommitted fetch-minimum-above-maximum fetch-wait-not-below-request-timeout flink-checkpoints-at-least-once flink-offset-reset-missing flink-offset-reset-replaced flink-option-invalid flink-prefix-missing flink-prefix-shared flink-sink-without-checkpoints flink-source-rejects-setting flink-timeout-below-interval flink-timeout-below-restart flow-not-enabled framework-key-missing framework-value-refused group-id-deprecated-empty group-id-empty group-instance-id-malformed guarantee-lost gzip-level-unread heartbeat-above-third-of-session heartbeat-negative heartbeat-not-below-session history-not-secured history-under-old-name home-not-expanded host-name-unchecked idempotence-above-five-in-flight idempotence-above-one-in-flight idempotence-default-not-applied idempotence-silently-off idempotence-silently-off-by-in-flight idempotence-silently-off-by-retries idempotence-with-old-message-format idempotence-without-acks-all idempotence-without-retries idempotent-write-not-granted idle-connection-below-poll-interval idle-connection-below-request-timeout image-variable-ignored image-variable-missing incremental-buffer-with-compression inline-comment invisible-character isolation-level-not-lower-case jaas-config-malformed jaas-config-missing jaas-cut-off kerberos-service-name-conflict kerberos-service-name-missing kerberos-settings-unread key-deserializer-of-pair-missing key-forbidden-in-share-group key-in-other-style key-misses-mirrored-records key-of-earlier-release key-of-later-release key-of-operator key-of-other-client key-of-other-group-protocol key-serializer-of-pair-missing key-unknown-to-spring layers-undeclared librdkafka-name limit-below-related-setting linger-above-message-timeout list-element-empty list-in-map-of-texts listener-refused login-fails login-module-mismatch login-module-not-allowed login-module-without-credentials lz4-level-unread malformed-escape manual-ack-with-auto-commit metrics-reporter-unusable micronaut-value-null mirror-away-from-workers mirror-without-source mirrored-topic-excluded misspelt-class misspelt-key nested-value network-thread-without-time not-checked null-value number-misread oauth-address-not-allowed oauth-settings-unread oauth-token-missing offsets-never-committed old-client-name old-timeout-in-effect option-rejected-by-spark override-needs-policy override-not-allowed override-prefix-in-worker overruled-by-spring partitioner-deprecated partitioner-settings-unread password-in-clear pattern-like-a-shells pause-reaches-client-limit payload-encoded-twice placeholder-not-checked poll-interval-below-records poll-interval-below-session port-of-other-protocol predicate-unlisted prefixed-key-ignored prefixed-key-of-other-client profile-property-invalid properties-defaults-ignored protocol-version-too-old quorum-refused quoted-key quoted-value rack-aware-partitioner-without-rack read-committed-with-auto-commit read-uncommitted-behind-transactions rebootstrap-trigger-unread records-mirrored-in-a-circle registry-address-without-scheme registry-login-unread remote-assignor-ignored reordering-possible request-size-above-broker-maximum request-size-above-default-maximum request-timeout-below-session required-key-missing requirement-not-met requirement-not-proved rest-host-name-missing retries-left-at-zero retries-reorder-records retries-with-acks-zero retries-without-idempotence retry-backoff-above-maximum sasl-mechanism-empty sasl-mechanism-unknown sasl-settings-unread sasl-tuning-unread scala-client section-header security-protocol-missing security-settings-without-protocol security-tuning-without-protocol separator-missing separator-twice serializer-of-pair-missing serializer-setting-missing session-timeout-above-broker-maximum session-timeout-above-default-maximum session-timeout-below-broker-minimum session-timeout-below-default-minimum session-timeout-for-slow-processing setting-not-passed-on setting-unread-by-quarkus setting-without-effect settings-incompatible setup-timeout-above-maximum share-consumer-without-group-id shell-assignment sink-in-group-of-worker sink-topics-unclear spring-value-invalid state-in-temporary-folder store-path-with-scheme store-settings-contradict store-type-mismatch streams-class-unusable streams-commit-interval-too-long streams-guarantee-unknown streams-key-in-client streams-refuses-client-setting streams-replication-below-min-insync streams-setting-overridden streams-settings-clash strimzi-field-missing string-not-converted suppression-malformed suppression-unknown-rule suppression-unused suppression-without-reason swallowed-line sync-producer-without-results task-without-transactions tasks-not-secured timeout-above-transaction-timeout tls-name-unknown tls-settings-unread token-in-clear topic-group-unlisted topic-key-in-client topics-with-one-copy transaction-boundary-above-timeout transaction-log-never-in-sync transaction-log-unavailable transaction-never-expires transaction-timeout-above-broker-maximum transaction-timeout-above-default-maximum transaction-timeout-below-one-second transaction-timeout-does-not-fit transaction-timeout-hangs transaction-timeout-not-positive transaction-timeout-without-transactional-id transactional-id-random transactional-id-shared transactional-without-idempotence transformation-unlisted transformation-without-type trusted-packages-quoted two-phase-commit-does-nothing two-phase-commit-with-timeout unknown-key-rejected utf16 value-empty value-not-a-boolean value-not-a-number value-not-accepted value-of-wrong-type value-out-of-range value-rejected-later variable-ends-image worker-key-in-connector worker-key-missing write-after-construction zstd-level-unread" -- "${cur}"))
                    return 0
                    ;;
                --broker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker-set)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-version)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --add-suppressions)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --show-settings)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__completions)
            opts="-h --color --help bash zsh fish powershell man"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__diff)
            opts="-o -q -h --color --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --from --to --from-profile --to-profile --format --output --quiet --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --from)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --to)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --from-profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --to-profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text markdown json" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__effective)
            opts="-o -q -h --color --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --keys --all --format --output --quiet --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --keys)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text json properties" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__explain)
            opts="-v -o -q -h --color --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --broker --broker-set --broker-version --for --processing-time --checkpoint-interval --commit-interval --longest-checkpoint --commit-latency --restart --pause --visibility --sweep --broker-max --headroom --timeout --max-poll-interval --verbose --output --quiet --help aborted-records-returned acknowledgment-without-manual-mode acks-below-min-insync-replicas acks-one-by-default acks-zero-by-default acks-zero-replaced address-scheme-ignored aliases-conflict application-id-no-topic-name application-id-shared assignor-twice assignors-mixed auto-commit-before-processing auto-commit-behind-transactions auto-commit-interval-unread auto-commit-overtakes-commit auto-commit-without-group-id auto-offset-reset-old-value azure-idle-connections backslash-eaten bare-key-misses-tasks batch-size-above-buffer-memory binder-default-acks binder-servers-in-configuration binder-transaction-with-default-acks binding-rejects-setting binding-setting-misplaced bootstrap-address-malformed bootstrap-port-of-zookeeper bootstrap-separator bootstrap-servers-missing bootstrap-twice bootstrap-without-address broken-syntax broker-key-in-client broker-sends-clients-home brokers-of-one-binding brokers-without-feature buffer-memory-below-request-size byte-order-mark callback-handler-mismatch callback-handler-missing channel-auto-commit channel-default-acks channel-for-both-ways channel-strategy-unknown channel-without-connector checkpoints-under-other-names class-named-for-other-use class-not-found class-of-wrong-kind classic-keys-ignored client-id-no-jmx-name client-key-in-broker client-release-unknown cluster-unknown compose-interpolation-invalid config-provider-path-relative config-provider-undeclared config-provider-unusable conflict-marker connect-class-not-found connect-clusters-share-group connect-key-in-client connect-serializer-replaced connector-key-without-override consumer-factory-ignored continuation-lost converter-settings-unread converter-without-registry copies-above-brokers crc-check-off created-topics-below-request-size database-transaction-manager-lost dead-letters-without-use default-api-timeout-too-short delivery-timeout-too-short dependent-setting-missing deserializer-of-pair-missing distributed-key-in-standalone dns-lookup-default-deprecated doc-constant-as-key duplicate-key endpoint-identification-unknown event-hubs-user-unknown exactly-once-not-offered exactly-once-on-one-node exactly-once-reads-uncommitted fetch-minimum-above-maximum fetch-wait-not-below-request-timeout flink-checkpoints-at-least-once flink-offset-reset-missing flink-offset-reset-replaced flink-option-invalid flink-prefix-missing flink-prefix-shared flink-sink-without-checkpoints flink-source-rejects-setting flink-timeout-below-interval flink-timeout-below-restart flow-not-enabled framework-key-missing framework-value-refused group-id-deprecated-empty group-id-empty group-instance-id-malformed guarantee-lost gzip-level-unread heartbeat-above-third-of-session heartbeat-negative heartbeat-not-below-session history-not-secured history-under-old-name home-not-expanded host-name-unchecked idempotence-above-five-in-flight idempotence-above-one-in-flight idempotence-default-not-applied idempotence-silently-off idempotence-silently-off-by-in-flight idempotence-silently-off-by-retries idempotence-with-old-message-format idempotence-without-acks-all idempotence-without-retries idempotent-write-not-granted idle-connection-below-poll-interval idle-connection-below-request-timeout image-variable-ignored image-variable-missing incremental-buffer-with-compression inline-comment invisible-character isolation-level-not-lower-case jaas-config-malformed jaas-config-missing jaas-cut-off kerberos-service-name-conflict kerberos-service-name-missing kerberos-settings-unread key-deserializer-of-pair-missing key-forbidden-in-share-group key-in-other-style key-misses-mirrored-records key-of-earlier-release key-of-later-release key-of-operator key-of-other-client key-of-other-group-protocol key-serializer-of-pair-missing key-unknown-to-spring layers-undeclared librdkafka-name limit-below-related-setting linger-above-message-timeout list-element-empty list-in-map-of-texts listener-refused login-fails login-module-mismatch login-module-not-allowed login-module-without-credentials lz4-level-unread malformed-escape manual-ack-with-auto-commit metrics-reporter-unusable micronaut-value-null mirror-away-from-workers mirror-without-source mirrored-topic-excluded misspelt-class misspelt-key nested-value network-thread-without-time not-checked null-value number-misread oauth-address-not-allowed oauth-settings-unread oauth-token-missing offsets-never-committed old-client-name old-timeout-in-effect option-rejected-by-spark override-needs-policy override-not-allowed override-prefix-in-worker overruled-by-spring partitioner-deprecated partitioner-settings-unread password-in-clear pattern-like-a-shells pause-reaches-client-limit payload-encoded-twice placeholder-not-checked poll-interval-below-records poll-interval-below-session port-of-other-protocol predicate-unlisted prefixed-key-ignored prefixed-key-of-other-client profile-property-invalid properties-defaults-ignored protocol-version-too-old quorum-refused quoted-key quoted-value rack-aware-partitioner-without-rack read-committed-with-auto-commit read-uncommitted-behind-transactions rebootstrap-trigger-unread records-mirrored-in-a-circle registry-address-without-scheme registry-login-unread remote-assignor-ignored reordering-possible request-size-above-broker-maximum request-size-above-default-maximum request-timeout-below-session required-key-missing requirement-not-met requirement-not-proved rest-host-name-missing retries-left-at-zero retries-reorder-records retries-with-acks-zero retries-without-idempotence retry-backoff-above-maximum sasl-mechanism-empty sasl-mechanism-unknown sasl-settings-unread sasl-tuning-unread scala-client section-header security-protocol-missing security-settings-without-protocol security-tuning-without-protocol separator-missing separator-twice serializer-of-pair-missing serializer-setting-missing session-timeout-above-broker-maximum session-timeout-above-default-maximum session-timeout-below-broker-minimum session-timeout-below-default-minimum session-timeout-for-slow-processing setting-not-passed-on setting-unread-by-quarkus setting-without-effect settings-incompatible setup-timeout-above-maximum share-consumer-without-group-id shell-assignment sink-in-group-of-worker sink-topics-unclear spring-value-invalid state-in-temporary-folder store-path-with-scheme store-settings-contradict store-type-mismatch streams-class-unusable streams-commit-interval-too-long streams-guarantee-unknown streams-key-in-client streams-refuses-client-setting streams-replication-below-min-insync streams-setting-overridden streams-settings-clash strimzi-field-missing string-not-converted suppression-malformed suppression-unknown-rule suppression-unused suppression-without-reason swallowed-line sync-producer-without-results task-without-transactions tasks-not-secured timeout-above-transaction-timeout tls-name-unknown tls-settings-unread token-in-clear topic-group-unlisted topic-key-in-client topics-with-one-copy transaction-boundary-above-timeout transaction-log-never-in-sync transaction-log-unavailable transaction-never-expires transaction-timeout-above-broker-maximum transaction-timeout-above-default-maximum transaction-timeout-below-one-second transaction-timeout-does-not-fit transaction-timeout-hangs transaction-timeout-not-positive transaction-timeout-without-transactional-id transactional-id-random transactional-id-shared transactional-without-idempotence transformation-unlisted transformation-without-type trusted-packages-quoted two-phase-commit-does-nothing two-phase-commit-with-timeout unknown-key-rejected utf16 value-empty value-not-a-boolean value-not-a-number value-not-accepted value-of-wrong-type value-out-of-range value-rejected-later variable-ends-image worker-key-in-connector worker-key-missing write-after-construction zstd-level-unread"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker-set)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-version)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --for)
                    COMPREPLY=($(compgen -W "plain loop streams connect flink spring" -- "${cur}"))
                    return 0
                    ;;
                --commit-interval)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --processing-time)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --checkpoint-interval)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --commit-latency)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --longest-checkpoint)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --restart)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --pause)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --visibility)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --sweep)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-max)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --headroom)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --timeout)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --max-poll-interval)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__guarantees)
            opts="-v -o -q -h --color --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --render --format --require --as-written --failing --tests --verbose --output --quiet --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text json csv markdown html" -- "${cur}"))
                    return 0
                    ;;
                --require)
                    COMPREPLY=($(compgen -W "acks-all idempotent ordered transactional read-committed manual-commit" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help)
            opts="check guarantees effective upgrade diff explain simulate rules schema txn-window init lsp completions help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__check)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__completions)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__diff)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__effective)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__explain)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__guarantees)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__help)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__init)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__lsp)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__rules)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__schema)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__simulate)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__txn__subcmd__window)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__help__subcmd__upgrade)
            opts=""
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 3 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__init)
            opts="-h --color --hook --client --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__lsp)
            opts="-h --color --baseline --stdio --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --baseline)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__rules)
            opts="-o -q -h --color --format --output --quiet --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text list json markdown" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__schema)
            opts="-h --color --help check effective guarantees upgrade txn-window simulate rule config"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__simulate)
            opts="-o -q -h --color --exclude --kafka-version --client-version --client --role --complete --profile --stdin-filename --config --isolated --fault --format --broker --broker-set --broker-version --output --quiet --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --fault)
                    COMPREPLY=($(compgen -W "lost-ack reorder restart leader-failover partial-write zombie txn-timeout consumer-crash" -- "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text mermaid json" -- "${cur}"))
                    return 0
                    ;;
                --broker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker-set)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-version)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__txn__subcmd__window)
            opts="-v -o -q -h --color --for --processing-time --checkpoint-interval --commit-interval --longest-checkpoint --commit-latency --restart --pause --visibility --sweep --broker-max --headroom --timeout --max-poll-interval --latencies --latency-column --latency-percentile --latency-unit --producer --consumer --streams --worker --connector --kafka-version --client-version --client --profile --pipeline --config --isolated --broker --broker-set --broker-version --vary --check --fail-on-unchecked --fix --save --unsafe-fixes --diff --verbose --format --output --quiet --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --for)
                    COMPREPLY=($(compgen -W "plain loop streams connect flink spring" -- "${cur}"))
                    return 0
                    ;;
                --commit-interval)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --processing-time)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --checkpoint-interval)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --commit-latency)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --longest-checkpoint)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --restart)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --pause)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --visibility)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --sweep)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-max)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --headroom)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --timeout)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --max-poll-interval)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --latencies)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --latency-column)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --latency-percentile)
                    COMPREPLY=($(compgen -W "p50 p99 p99.9 max" -- "${cur}"))
                    return 0
                    ;;
                --latency-unit)
                    COMPREPLY=($(compgen -W "ns us ms s" -- "${cur}"))
                    return 0
                    ;;
                --producer)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --consumer)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --streams)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --worker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --connector)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --client)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --kafka-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --client-version)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --pipeline)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker-set)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-version)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --vary)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text json markdown svg" -- "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
        ackward__subcmd__upgrade)
            opts="-o -q -h --color --exclude --role --complete --profile --stdin-filename --config --isolated --to --from-base --path --want --still-starts --pin --adopt --fix --diff --format --broker --broker-set --broker-version --output --quiet --from --help"
            if [[ ${cur} == -* || ${COMP_CWORD} -eq 2 ]] ; then
                COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
                return 0
            fi
            case "${prev}" in
                --color)
                    COMPREPLY=($(compgen -W "auto always never" -- "${cur}"))
                    return 0
                    ;;
                --exclude)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --role)
                    COMPREPLY=($(compgen -W "producer consumer share-consumer admin streams connect-worker connector mirror-maker broker auto" -- "${cur}"))
                    return 0
                    ;;
                --profile)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --stdin-filename)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --config)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --to)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                --from-base)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --want)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --format)
                    COMPREPLY=($(compgen -W "text markdown json" -- "${cur}"))
                    return 0
                    ;;
                --broker)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --broker-set)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --broker-version)
                    COMPREPLY=($(compgen -f "${cur}"))
                    return 0
                    ;;
                --output)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                -o)
                    local oldifs
                    if [ -n "${IFS+x}" ]; then
                        oldifs="$IFS"
                    fi
                    IFS=$'\n'
                    COMPREPLY=($(compgen -f "${cur}"))
                    if [ -n "${oldifs+x}" ]; then
                        IFS="$oldifs"
                    fi
                    if [[ "${BASH_VERSINFO[0]}" -ge 4 ]]; then
                        compopt -o filenames
                    fi
                    return 0
                    ;;
                --from)
                    COMPREPLY=($(compgen -W "0.9.0.0 0.9.0.1 0.10.0.0 0.10.0.1 0.10.1.0 0.10.1.1 0.10.2.0 0.10.2.1 0.10.2.2 0.11.0.0 0.11.0.1 0.11.0.2 0.11.0.3 1.0.0 1.0.1 1.0.2 1.1.0 1.1.1 2.0.0 2.0.1 2.1.0 2.1.1 2.2.0 2.2.1 2.2.2 2.3.0 2.3.1 2.4.0 2.4.1 2.5.0 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 2.8.0 2.8.1 2.8.2 3.0.0 3.0.1 3.0.2 3.1.0 3.1.1 3.1.2 3.2.0 3.2.1 3.2.2 3.2.3 3.3.0 3.3.1 3.3.2 3.4.0 3.4.1 3.5.0 3.5.1 3.5.2 3.6.0 3.6.1 3.6.2 3.7.0 3.7.1 3.7.2 3.8.0 3.8.1 3.9.0 3.9.1 3.9.2 4.0.0 4.0.1 4.0.2 4.1.0 4.1.1 4.1.2 4.2.0 4.2.1 4.2.2 4.3.0 4.3.1 4.3.2 4.4.0 librdkafka-0.11.6 librdkafka-1.0.1 librdkafka-1.1.0 librdkafka-1.2.0 librdkafka-1.3.0 librdkafka-1.4.2 librdkafka-1.5.0 librdkafka-1.6.1 librdkafka-1.7.0 librdkafka-1.8.2 librdkafka-1.9.2 librdkafka-2.0.2 librdkafka-2.1.1 librdkafka-2.2.0 librdkafka-2.3.0 librdkafka-2.4.0 librdkafka-2.5.3 librdkafka-2.6.1 librdkafka-2.8.0 librdkafka-2.10.1 librdkafka-2.11.1 librdkafka-2.12.1 librdkafka-2.13.2 librdkafka-2.14.2 librdkafka-2.15.1 librdkafka-2.16.0 kafka-python-1.4.7 kafka-python-2.0.2 kafka-python-2.0.6 kafka-python-2.1.0 kafka-python-2.1.6 kafka-python-2.2.0 kafka-python-2.2.15 kafka-python-2.2.21 kafka-python-2.3.0 kafka-python-2.3.3 kafka-python-3.0.0 kafka-python-3.0.13 aiokafka-0.10.0 aiokafka-0.11.0 aiokafka-0.12.0 aiokafka-0.13.0 aiokafka-0.14.0 aiokafka-0.15.0 sarama-1.25.0 sarama-1.27.0 sarama-1.27.1 sarama-1.36.0 sarama-1.37.2 sarama-1.38.1 sarama-1.41.0 sarama-1.43.3 sarama-1.50.2 sarama-1.50.3 sarama-1.60.0 sarama-1.60.1 sarama-1.62.0 kafka-go-0.4.8 kafka-go-0.4.20 kafka-go-0.4.32 kafka-go-0.4.47 kafka-go-0.4.51 franz-go-1.7.0 franz-go-1.13.6 franz-go-1.18.1 franz-go-1.20.0 franz-go-1.21.4 franz-go-1.22.4" -- "${cur}"))
                    return 0
                    ;;
                *)
                    COMPREPLY=()
                    ;;
            esac
            COMPREPLY=( $(compgen -W "${opts}" -- "${cur}") )
            return 0
            ;;
    esac
}

if [[ "${BASH_VERSINFO[0]}" -eq 4 && "${BASH_VERSINFO[1]}" -ge 4 || "${BASH_VERSINFO[0]}" -gt 4 ]]; then
    complete -F _ackward -o nosort -o bashdefault -o default ackward
else
    complete -F _ackward -o bashdefault -o default ackward
fi
