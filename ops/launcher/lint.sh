# shellcheck shell=bash
# The static checks of ./lockstep test: Error Prone, NullAway, the format, and that the SBOM can be generated. Sourced by test.sh.
# shellcheck disable=SC2154

java_sources=(':(glob)'{'*','*/*'}'/src/*/java/**/*.java')

# Needs a finished build, and runs at the lowest priority.
lint_java() (
    cd "$home" || return
    sh -c 'renice -n 19 -p $PPID' >/dev/null 2>&1 || true
    local files released='' goals=(spotless:check) status=0 tools=ops/lint/target
    # A longer list would not fit into one argument.
    if [ -n "$is_quick$is_default" ] && files=$(changed_java_files "$(upstream_commit)") && [ ${#files} -lt 100000 ]; then
        [ -z "$is_default" ] || files=$({ echo "$files" && recent_java_files; } | sort -u | sed '/^$/d')
        [ -n "$files" ] || return 0
        goals+=("-DspotlessFiles=.*/(${files//$'\n'/|})")
    else
        # A shallow clone lacks the last release.
        files=$(changed_java_files "$(last_release)" || find {*,*/*}/src/{main,test}/java -name '*.java')
        released=$(comm -23 <(find {*,*/*}/src/main/java -name '*.java' | sort) <(sort <<<"$files"))
        goals+=(cyclonedx:makeAggregateBom)
    fi
    echo "$files" >target/linted-files.txt
    echo "$released" >target/released-files.txt
    echo "Linting $(grep -c . target/linted-files.txt) Java files"
    run_maven -q "${goals[@]}" || status=1
    "$jdk/bin/java" @.mvn/jvm.config -XX:TieredStopAtLevel=1 -cp "$tools/classes:$(cat "$tools/test-class-path.txt")" \
        io.lockstep.lint.JavaLint target/{linted,released}-files.txt && return "$status"
)

# The most recently committed files. Their number is fixed, because linting all takes over ten minutes.
recent_java_files() {
    git log -n 200 --format= --name-only --relative --no-renames -- "${java_sources[@]}" | awk 'NF && !seen[$0]++ && ++count <= 100' | existing_files
}

existing_files() {
    local file
    while read -r file; do
        [ ! -f "$file" ] || echo "$file"
    done
}

last_release() {
    awk 'END { print $2 }' "$home/ops/compatibility/releases.txt"
}

# Where HEAD leaves the upstream branch, or HEAD if there is none.
upstream_commit() {
    git merge-base HEAD '@{upstream}' 2>/dev/null || echo HEAD
}

# changed_files COMMIT PATHSPEC…   prints the files that differ from that commit. Fails if Git does not have it.
changed_files() {
    git rev-parse --verify "$1^{commit}" >/dev/null 2>&1 || return
    git diff --name-only --relative --no-renames "$1" -- "${@:2}"
    git ls-files --others --exclude-standard -- "${@:2}"
}

# changed_java_files COMMIT   leaves out deleted files.
changed_java_files() {
    changed_files "$1" "${java_sources[@]}" | existing_files
}
