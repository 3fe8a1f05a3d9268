# shellcheck shell=bash
# ./lockstep fuzz. Sourced by the launcher.
# shellcheck disable=SC2154

fuzz_usage() {
    cat <<EOF
Usage: lockstep fuzz [--target NAME] [--minutes N] [--list]
Fuzz-tests every parser of external input.

  --target NAME   Runs only this target (default: all, one after the other).
  --minutes N     Duration for each target (default: 2).
  --list          Lists the targets.

Exit codes: 0 no failure found, 1 a failing input was found and saved as a test case, 2 wrong options.
EOF
}

# Each class with a fuzz test is a target.
fuzz_targets() {
    (cd "$home" && grep -rl '^    @FuzzTest' --include='*FuzzTest.java' {*,*/*}/src/test/java | sort)
}

target_name() {
    basename "$1" FuzzTest.java | tr '[:upper:]' '[:lower:]'
}

fuzz_command() {
    local minutes=2 only='' known='' failed='' file name log
    while [ $# -gt 0 ]; do
        case "$1" in
            --target) only=${2:-} ;;
            --minutes) minutes=${2:-} ;;
            --help | -h) fuzz_usage; exit 0 ;;
            --list) for file in $(fuzz_targets); do target_name "$file"; done; exit 0 ;;
            *) fail "fuzz has no option $1. See ./lockstep fuzz --help" ;;
        esac
        [ $# -ge 2 ] || fail "$1 needs a value. See ./lockstep fuzz --help"
        shift 2
    done
    [[ $minutes =~ ^[1-9][0-9]*$ ]] || fail "--minutes must be a positive integer, but is \"$minutes\""
    require_maven
    mkdir -p "$home/target/fuzz"
    for file in $(fuzz_targets); do
        name=$(target_name "$file")
        [ -z "$only" ] || [ "$name" = "$only" ] || continue
        known=1
        log="$home/target/fuzz/$name.log"
        echo "$name: $minutes min …"
        JAZZER_FUZZ=1 maven test -pl "${file%%/src/*}" -am -Dtest="$(basename "$file" .java)" -Dtest.jit=-XX:+TieredCompilation \
            -Dsurefire.failIfNoSpecifiedTests=false -Djazzer.hooks=true -Djazzer.max_duration="${minutes}m" \
            -Djunit.jupiter.execution.timeout.mode=disabled -Dmaven.test.redirectTestOutputToFile=false >"$log" 2>&1 ||
            failed="$failed $name"
        grep -hoE 'Done [0-9]+ runs in [0-9]+ second|Test unit written to .*|^Caused by: .*|ERROR.*COMPILATION.*' "$log" | sed 's/^/  /'
    done
    [ -n "$known" ] || fail "there is no fuzz target \"$only\". ./lockstep fuzz --list shows the targets."
    [ -z "$failed" ] || { echo "failed targets:$failed (see target/fuzz)"; exit 1; }
}
