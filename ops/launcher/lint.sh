# shellcheck shell=bash
# The static checks of ./lockstep test: Error Prone, NullAway, the format, and that the SBOM can be generated. Sourced by test.sh.
# shellcheck disable=SC2154

# Needs a finished build, and runs at the lowest priority.
lint_java() (
    cd "$home" || return
    sh -c 'renice -n 19 -p $PPID' >/dev/null 2>&1 || true
    local files goals=(spotless:check) status=0 tools=ops/lint/target
    # A longer list would not fit into one argument.
    if [ -n "$is_quick" ] && files=$(changed_java_files) && [ ${#files} -lt 100000 ]; then
        [ -n "$files" ] || return 0
        goals+=("-DspotlessFiles=.*/(${files//$'\n'/|})")
    else
        files=$(find {*,*/*}/src/{main,test}/java -name '*.java')
        goals+=(cyclonedx:makeAggregateBom)
    fi
    echo "$files" >target/linted-files.txt
    echo "Linting $(grep -c . target/linted-files.txt) Java files"
    run_maven -q "${goals[@]}" || status=1
    "$jdk/bin/java" @.mvn/jvm.config ${is_quick:+-XX:TieredStopAtLevel=1} -cp "$tools/classes:$(cat "$tools/test-class-path.txt")" \
        io.lockstep.lint.JavaLint target/linted-files.txt && return "$status"
)

# changed_files PATHSPEC…   prints the files that differ from the upstream branch, or from HEAD if there is none.
# Fails outside a Git repository.
changed_files() {
    local base
    base=$(git merge-base HEAD '@{upstream}' 2>/dev/null || git rev-parse HEAD 2>/dev/null) || return
    git diff --name-only --relative --no-renames "$base" -- "$@"
    git ls-files --others --exclude-standard -- "$@"
}

# Leaves out deleted files.
changed_java_files() {
    local files file
    files=$(changed_files ':(glob)'{'*','*/*'}'/src/*/java/**/*.java') || return
    for file in $files; do
        [ ! -f "$file" ] || echo "$file"
    done
}
