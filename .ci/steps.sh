# shellcheck shell=bash
# The functions that the scripts in this directory share; to be sourced.

say() { printf '\n== %s (after %s s)\n' "$*" "$SECONDS"; }
# check COMMAND…: prints its time and its output in one piece at the end, so that parallel checks do not mix theirs.
check() {
    local log duration status=0 TIMEFORMAT='%0R s, with %0U s of user and %0S s of system CPU'
    log=$(mktemp)
    duration=$({ time "$@" > "$log" 2>&1; } 2>&1) || status=$?
    say "$*: exit $status in $duration"
    cat "$log" && rm "$log"
    return "$status"
}
# need COMMAND PACKAGE: installs what the machine lacks, in CI or as root. Elsewhere it prints the command, and fails.
need() {
    command -v "$1" >/dev/null && return
    if [ "${CI:-false}" = false ] && [ "$(id -u)" != 0 ]; then
        echo "$1 is missing; install it with: sudo apt-get install $2" >&2
        return 1
    fi
    $(command -v sudo) apt-get install -qy --no-install-recommends "$2" || {
        $(command -v sudo) apt-get update -q && $(command -v sudo) apt-get install -qy --no-install-recommends "$2"
    }
}

# What a minimal toolchain lacks.
for component in rustfmt clippy; do
    cargo "${component/rustfmt/fmt}" --version >/dev/null 2>&1 || rustup component add "$component"
done
