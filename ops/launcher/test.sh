# shellcheck shell=bash
# ./lockstep test. Sourced by the launcher.
# shellcheck disable=SC2154

# shellcheck source=ops/launcher/lint.sh
. "$home/ops/launcher/lint.sh"
# shellcheck source=ops/launcher/mutation.sh
. "$home/ops/launcher/mutation.sh"
# shellcheck source=ops/launcher/test-selected.sh
. "$home/ops/launcher/test-selected.sh"

list_class_paths=(dependency:build-classpath -Dmdep.outputFile=target/test-class-path.txt -Dmdep.regenerateFile=true)
long_parts=(components cells demos members recovery simulation mutation strength benchmarks speed python bots drills wheels package machines month upgrade chaos-{1..4})

# The slow tests of the default run. They must need nothing but the JDK.
default_slow_tests=(
    'SimulationTest#shouldHoldInEveryWorldThatFoundSomething'
    'PositionWorldsTest#shouldProtectAndClosePositions'
    'StoredCellsTest#should*LastRelease*'
    StopAfterFailoverTest
)
unit_options=('-DexcludedGroups=slow,long' -Dtest.jit=-XX:TieredStopAtLevel=1)

test_usage() {
    cat <<EOF
Usage: lockstep test [CLASS... | --changed | --quick | --all | --long [PART]] [MAVEN_OPTIONS...]
Builds everything, and runs the Java linters, the unit tests, some simulated worlds, the last release's stored cell, and one real cell
with a stop and a leader kill. Needs only a JDK and Maven, and ends with a list of what it left out. Maven options that select modules
or tests run all of those, without Python and Error Prone. See ops/docs/development/testing.md.

  CLASS          Compiles what has changed, and runs only this class: StoryTest, 'TimersTest#should*', or a source file.
  --changed      Like --quick, but only for the modules that differ from the upstream branch and those that depend on them. Also
                 runs the slow test classes that have changed themselves.
  --quick        Leaves out the tests that are tagged slow, and runs Error Prone and the format check only on the Java files that
                 differ from the upstream branch.
  --all          The suite of CI: also Python, JavaScript, and all slow tests, with servers, a browser and containers. Skips those
                 whose tools are missing.
  --long [PART]  Instead, runs repetitions and drills. PART is all (the default), or one of:
                 ${long_parts[*]}
  --list         Lists those parts.

Exit codes: 0 everything passed, 1 something failed, 2 invalid options.
EOF
}

test_command() {
    local is_default='' is_all='' is_quick='' is_changed='' part='' classes=() options=() status=0
    while [ $# -gt 0 ]; do
        case $1 in
            --help | -h) test_usage; return ;;
            --list) printf '%s\n' "${long_parts[@]}"; return ;;
            --all) is_all=1 ;;
            --quick) is_quick=1 ;;
            --changed) is_quick=1 is_changed=1 ;;
            --long) part=all; [[ ${2:--} = -* ]] || { part=$2; shift; } ;;
            [A-Z]* | [!-]*[./][A-Z]*Test*) classes+=("$1") ;;
            *) options+=("$1") ;;
        esac
        shift
    done
    [[ -z $part || " all ${long_parts[*]} " = *" $part "* ]] || fail "test --long has no part $part. Its parts: ${long_parts[*]}"
    [[ ${part:+1}$is_all$is_quick${classes[0]:+1} != 11* ]] || fail "test takes only one of CLASS, --changed, --quick, --all and --long"
    require_maven
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" # the build is too short for the optimising compiler to pay off
    # Members and gateways that tests start run on the class path that they have in production.
    export LOCKSTEP_CORE_CLASSPATH="$home/ops/cli/target/cli-$version.jar:$home/ops/cli/target/lib/*" JAVA_HOME=$jdk
    rm -rf "$home"/{*,*/*}/target/surefire-reports
    if [ -n "$part" ]; then
        run_long_part "$part"
    elif [ -n "$is_changed" ]; then
        test_changed
    elif [ ${#classes[@]} != 0 ]; then
        test_classes "${classes[@]}"
    else
        run_regular_tests
    fi || status=1
    print_test_summary || status=1
    [ -z "$is_default" ] || print_left_out
    if [ "$status" = 0 ]; then echo Passed; else echo "FAILED: see the errors above"; fi
    return "$status"
}

run_regular_tests() {
    local given=" ${options[*]:-} "
    [[ $given != *' -Dtest='* ]] || options+=(-DexcludedGroups=) # a named test runs even if it is tagged long
    [ -z "$is_quick" ] || options+=("${unit_options[@]}" -Dcyclonedx.skip)
    if [[ $given =~ \ (-pl|--projects|-Dtest=) ]]; then
        run_maven verify -T 3
        return
    fi
    [[ -n $is_all$is_quick || $given = *' -DskipTests'* ]] || is_default=1
    echo Building
    run_maven -q -T 2 verify -DskipTests -Dspotless.check.skip -Dcyclonedx.skip ${is_default:+-Dcheck-web.skip} \
        "${list_class_paths[@]}" || return
    if [[ $given = *' -DskipTests'* ]]; then
        lint_java
    elif [ -n "$is_quick" ]; then
        beside lint_java beside check_python test_packages io/lockstep
    elif [ -n "$is_default" ]; then
        beside lint_java test_default
    else
        # Tests of whole cells take turns, because their members must not starve. The linters use the time in which they wait.
        beside lint_java test_stages
    fi
}

test_default() {
    local each status=0
    echo "Running the unit tests"
    test_built "$(select_packages io/lockstep)" "${unit_options[@]}" || status=1
    echo "Testing simulated worlds, the last release's stored cell, and a real cell"
    test_built "-Dtest=$(printf '%s,' "${default_slow_tests[@]}")" || return
    for each in "${default_slow_tests[@]}"; do
        grep -qs '<testcase ' "$home"/{*,*/*}/target/surefire-reports/TEST-*."${each%#*}".xml ||
            { echo "lockstep: no test matches $each. Correct the list in ops/launcher/test.sh" >&2 && status=1; }
    done
    return "$status"
}

print_left_out() {
    cat <<EOF
Left out, and run by ./lockstep test --all:
  Python: pytest, ruff and mypy
  the dashboard's JavaScript checks and browser tests
  tests with servers, such as Kafka and PostgreSQL, and chaos scenarios in Docker
  the other slow tests: cells, backtests, venue clients, simulated worlds and earlier releases
  the Java linters on files without a recent change
Left out, and run by ./lockstep test --long: repetitions and drills
EOF
}

test_stages() {
    local status=0
    create_test_caches
    echo "Testing the components and the simulation"
    beside test_simulation test_packages '!io/lockstep/'{simulation,cell,chaostests,benchmarks,compatibility} || status=1
    echo "Testing cells"
    test_packages io/lockstep/cell || status=1
    test_python_cell || status=1
    echo "Testing faults, compatibility and Python"
    beside check_python test_packages io/lockstep/{chaostests,benchmarks,compatibility} '!io/lockstep/chaostests/chaos' || status=1
    echo "Testing the reference cell in containers"
    test_packages io/lockstep/chaostests/chaos || status=1
    rm -f "$caches"/lockstep*.aot{,.jdk} # their short training would distort benchmarks
    return "$status"
}

# Tests start hundreds of JVMs, which a cache of loaded classes makes a third faster. They end too soon for the optimising compiler.
create_test_caches() {
    echo "Creating the AOT caches"
    train 50 >"$home/target/training.log" 2>&1 || echo "lockstep: the training run failed. See target/training.log" >&2
    select_jvm cell
    export LOCKSTEP_QUICK_JIT=1
}

test_simulation() {
    test_packages io/lockstep/simulation
}

check_python() {
    PYTEST_ADDOPTS="--ignore=tests/demo_cell ${PYTEST_ADDOPTS:-}" "$home/gateway-ingress/python/check" ${is_quick:+--quick}
}

# Beside another cell, two slow cores are too few for this one, and it loses its leader.
test_python_cell() {
    "$home/gateway-ingress/python/check" pytest -m 'not long' --junitxml=target/surefire-reports/TEST-pytest-cell.xml tests/demo_cell
}

# beside FUNCTION COMMAND…   runs both at once, prints the function's output last, and fails if either does.
beside() {
    local status=0 log=$home/target/$1.log
    mkdir -p "$home/target"
    # shellcheck disable=SC2260 # a pipeline, because a background job would ignore Ctrl-C
    "$1" </dev/null >"$log" 2>&1 | "${@:2}" || status=1
    cat "$log"
    return "$status"
}

run_maven() {
    maven "$@" ${options[@]+"${options[@]}"} 2>&1 | summarise
}

# select_packages PACKAGE…   prints the option that selects their tests. A leading ! excludes a package.
select_packages() {
    printf '%s' -Dtest=
    printf '%s/**/*Test,' "$@"
}

test_packages() {
    test_built "$(select_packages "$@")"
}

# test_built MAVEN_OPTION…   tests the last build without changing it: jar:jar only tells Maven where the modules' jars are.
test_built() {
    run_maven jar:jar surefire:test "$@" -Dsurefire.failIfNoSpecifiedTests=false -T 3
}

run_long_part() {
    local each status=0 archive=$home/target/lockstep-$version.tar.gz
    echo "Long tests: $1"
    case $1 in
        all) for each in "${long_parts[@]}"; do run_long_part "$each" || status=1; done ;;
        components) run_long_classes '!io/lockstep/'{cell,chaostests,simulation,benchmarks} ;;
        cells) run_long_classes io/lockstep/cell '!io/lockstep/cell/demo' ;;
        demos) run_long_classes io/lockstep/cell/demo ;;
        members) run_long_classes io/lockstep/chaostests/members ;;
        recovery) run_long_classes io/lockstep/chaostests '!io/lockstep/chaostests/'{members,reference} ;;
        machines) run_long_classes io/lockstep/chaostests/reference ;;
        simulation | benchmarks) run_long_classes "io/lockstep/$1" ;;
        mutation) test_mutants ;;
        strength) test_strength ;;
        speed) "$home/lockstep" bench engine --against last-release ;;
        python) build && "$home/gateway-ingress/python/check" pytest -m 'long and not package' --ignore tests/demo_cell ;;
        bots) build && "$home/gateway-ingress/python/check" pytest -m long tests/demo_cell ;;
        drills)
            for each in 'chaos --scenario '{bot,worker,firm} 'check-feed --fast --for 60s' check-upkeep; do
                # shellcheck disable=SC2086 # a command with its options
                "$home/lockstep" $each || status=1
            done
            ;;
        wheels) "$home/lockstep" package && "$home/gateway-ingress/python/check" pytest -m package ;;
        package)
            "$home/lockstep" package && "$home/ops/package/check-three-machines" "$archive" &&
                "$home/ops/package/check-restore" "$archive" && "$home/ops/package/check-bot-failover" "$archive" &&
                "$home/ops/package/check-services" "$home/target/lockstep_${version}_amd64.deb"
            ;;
        month)
            each=lockstep:$version
            docker compose version >/dev/null 2>&1 ||
                { echo "lockstep: the part month needs 'docker compose': install Docker's Compose plugin" >&2; return 1; }
            "$home/lockstep" package && "$home/lockstep" package --image && docker load -i "$home/target/lockstep-$version-image.tar" &&
                "$home/ops/package/check-month" "$each" &&
                "$home/ops/package/check-month" "$each" "$home"/target/lockstep_trading-*linux*.whl
            ;;
        chaos-*) "$home/lockstep" build && "$home/lockstep" chaos --part "${1#chaos-}/4" --seed "$(date +%s)" ;;
        upgrade) "$home/lockstep" check-upgrade --from "$(last_release)" ;;
    esac || status=1
    return "$status"
}

# run_long_classes PACKAGE…   runs the tests that are tagged long.
run_long_classes() {
    run_maven package -Dgroups=long -DexcludedGroups= "$(select_packages "$@")" -Dsurefire.failIfNoSpecifiedTests=false
}

print_test_summary() (
    shopt -s nullglob
    "$jdk/bin/java" -Djdk.xml.maxGeneralEntitySizeLimit=0 -Djdk.xml.totalEntitySizeLimit=0 \
        "$home/chaos-tests/services/src/main/java/io/lockstep/services/TestSummary.java" \
        "$home"/{*,*/*}/target/surefire-reports/TEST-*.xml
)

# Shows the totals of each module, and all errors. A line without a level belongs to the one above it.
summarise() {
    local line shown=1
    while IFS= read -r line; do
        case "$line" in
            *'[INFO] Tests run: 0,'*) shown='' ;;
            *'[INFO] Tests run:'*[0-9] | *'[INFO] BUILD'* | *'[INFO] Total time'*) shown=1 ;;
            *'[INFO]'* | *'[WARNING] Overwriting '* | *'[WARNING] JAR will be empty'*) shown='' ;;
            '['*) shown=1 ;;
        esac
        [ -z "$shown" ] || printf '%s\n' "$line"
    done
}
