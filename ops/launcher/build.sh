# shellcheck shell=bash
# ./lockstep build, and the build before every other command. Sourced by the launcher.
# shellcheck disable=SC2154

build_command() {
    case "${1:-}" in
        '') build_with_aot_caches ;;
        --help | -h) echo 'Usage: lockstep build    builds what has changed, and creates the AOT caches for fast starts' ;;
        *) fail "build takes no options, but got $1" ;;
    esac
}

require_maven() {
    command -v mvn >/dev/null || fail "Maven is not installed. Install it with apt-get install maven or brew install maven."
}

# maven ARGUMENTS…   runs Maven in the source tree, with the launcher's JDK.
maven() {
    require_maven
    # Without this option, Maven's own libraries print warnings.
    (cd "$home" && JAVA_HOME="$jdk" MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}" mvn -B -ntp "$@")
}

# A checksum of the names and contents of all sources.
fingerprint() {
    (cd "$home" && find pom.xml .mvn ops/config {*,*/*}/pom.xml {*,*/*}/src/main -type f -exec cksum {} + | sort | cksum)
}

# Prints the commit, followed by the checksum of the sources if they differ from it.
describe_commit() {
    local commit changes
    commit=$(git -C "$home" rev-parse --short=8 HEAD 2>/dev/null) || commit=unknown
    changes=$(git -C "$home" status --porcelain 2>/dev/null) || changes=unknown
    echo "$commit${changes:++$(fingerprint | cut -d ' ' -f 1)}"
}

is_built() {
    [ -f "$home/target/.built" ] && [ -f "$home/ops/cli/target/cli-$version.jar" ]
}

build() {
    local stamp="$home/target/.built" now
    now=$(fingerprint)
    [ -f "$stamp" ] && [ "$(cat "$stamp")" = "$now" ] && return
    mkdir -p "$home/target"
    ( # Of several commands that start together, only one builds.
        if command -v flock >/dev/null && ! flock -n 9; then
            echo "lockstep: waiting for the build of another command …" >&2
            flock 9 || true
        fi
        [ -f "$stamp" ] && [ "$(cat "$stamp")" = "$now" ] || { compile && describe_commit >"$home/target/commit" && echo "$now" >"$stamp"; }
    ) 9>"$home/target/.building"
}

# Maven overwrites these jars in place. A running process keeps the original file, from which it still loads classes.
detach_jars() {
    local jar
    for jar in "$home"/{*,*/*}/target/*-"$version".jar; do
        [ ! -f "$jar" ] || { cp -p "$jar" "$jar.new" && mv -f "$jar.new" "$jar"; }
    done
}

compile() {
    local log="$home/target/build.log"
    require_maven
    echo "lockstep: building (about a minute the first time) …" >&2
    detach_jars
    # The build is too short for the optimising compiler to pay off.
    if ! MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" maven -q package -T 2 -pl '!ops/lint' \
        -DskipTests -Dmaven.test.skip=true >"$log" 2>&1; then
        grep -E ERROR "$log" | head -40 >&2
        fail "the build failed. See $log"
    fi
}

build_with_aot_caches() {
    local log="$home/target/training.log"
    build
    select_jvm cell
    [ ${#aot[@]} = 0 ] || return 0
    echo "lockstep: creating the AOT caches in a training run (about a minute) …" >&2
    train >"$log" 2>&1 || echo "lockstep: the training run failed, so processes will take longer to warm up. See $log" >&2
}
