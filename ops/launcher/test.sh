# shellcheck shell=bash
# ./lockstep test. Sourced by the launcher.
# shellcheck disable=SC2154

test_usage() {
    cat <<EOF
Usage: lockstep test [--quick] [MAVEN_OPTIONS...]
Builds everything, and runs all linters and tests. Python is checked last, unless the options select modules or tests.
See ops/docs/development/hacking.md.

  --quick   Leaves out the tests that are tagged slow, and runs Error Prone and the format check only on the Java files that
            differ from the upstream branch.

Exit codes: 0 everything passed, 1 something failed.
EOF
}

test_command() {
    local argument is_quick='' options=()
    for argument in "$@"; do
        case "$argument" in
            --help | -h) test_usage; return ;;
            --quick) is_quick=1 ;;
            *) options+=("$argument") ;;
        esac
    done
    require_maven
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" # the build is too short for the optimising compiler to pay off
    if [ -n "$is_quick" ]; then select_quick_checks; else select_all_checks; fi
    # Members and gateways that tests start run on the class path that they have in production.
    export LOCKSTEP_CORE_CLASSPATH="$home/ops/cli/target/cli-$version.jar:$home/ops/cli/target/lib/*"
    # Two modules at a time, because many tests wait. The modules that run whole cells depend on each other, and so take turns.
    maven verify ${options[@]+"${options[@]}"} -T 2 2>&1 | summarise
    [[ " $* " =~ \ (-pl|--projects|-Dtest=|-DskipTests) ]] ||
        JAVA_HOME=$jdk "$home/gateway-ingress/python/check" ${is_quick:+--quick}
}

# recompile MODULE…   Maven compiles, and so lints, only modules whose classes are missing or stale.
recompile() {
    local module
    for module in "$@"; do
        rm -rf "$module"/target/{classes/io,test-classes/io,maven-status}
    done
}

select_all_checks() {
    [ -f "$home/target/.unchecked" ] || return 0
    recompile "$home"/{*,*/*}
    rm "$home/target/.unchecked"
}

# Prints the Java files that differ from the upstream branch, or from HEAD if there is none. Fails outside a Git repository.
changed_java_files() (
    cd "$home" || return
    base=$(git merge-base HEAD '@{upstream}' 2>/dev/null || git rev-parse HEAD 2>/dev/null) || return
    git diff --name-only --relative --diff-filter=d "$base" -- '*/src/*.java'
    git ls-files --others --exclude-standard -- '*/src/*.java'
)

# Error Prone takes most of a build's time, and the files that are already upstream have passed it. Adds to `options`.
select_quick_checks() {
    local files file checks pattern=''
    options+=(-DexcludedGroups=slow -Dcyclonedx.skip -Dtest.jit=-XX:TieredStopAtLevel=1)
    # A longer list would not fit into one argument.
    if ! files=$(changed_java_files) || [ ${#files} -gt 100000 ]; then
        select_all_checks
        return
    fi
    for file in $files; do
        recompile "$home/${file%%/src/*}"
        pattern+=${pattern:+|}$file
    done
    if [ -n "$pattern" ]; then
        checks=$(sed -n 's/.*<source.checks>\(.*\)<.*/\1/p' "$home/pom.xml")
        options+=("-Dsource.checks=$checks -XepExcludedPaths:(?!.*/($pattern)).*" "-DspotlessFiles=.*/($pattern)")
    else
        options+=(-Dsource.checks=-XDunchecked -Dspotless.check.skip)
    fi
    mkdir -p "$home/target"
    touch "$home/target/.unchecked"
}

# Shows a line or two for each module, and all errors. A line without a level belongs to the one above it.
summarise() {
    local line shown=1
    while IFS= read -r line; do
        case "$line" in
            *'[INFO] Building Lockstep'* | *'[INFO] Tests run:'*[0-9] | *'[INFO] BUILD'* | *'[INFO] Total time'*) shown=1 ;;
            *'[INFO] Lockstep'*' SUCCESS ['*) shown=1 ;;
            *'[INFO]'* | *'[WARNING] Overwriting '*) shown='' ;; # a second build warns about each library
            '['*) shown=1 ;;
        esac
        [ -z "$shown" ] || printf '%s\n' "$line"
    done
}
