# shellcheck shell=bash
# ./lockstep test CLASS and test --changed, which compile and run only what they need. Sourced by test.sh.
# shellcheck disable=SC2154

# test_classes NAME…   a NAME is a simple or qualified class name, or a source file, optionally followed by #METHOD.
test_classes() {
    cd "$home" || return
    local name method files file modules=() patterns=''
    for name in "$@"; do
        method=${name#"${name%%#*}"} name=${name%%#*}
        name=${name%.java} name=${name##*src/test/java/}
        files=$(find {*,*/*}/src/test/java -path "*/${name//.//}.java")
        [ -n "$files" ] || fail "there is no test class $name. Name a class such as StoryTest, or its file."
        for file in $files; do
            modules+=("${file%/src/test/java/*}")
            patterns+=${file#*/src/test/java/}$method,
        done
    done
    compile_tests "${modules[@]}" && run_compiled_tests "-Dtest=$patterns" '' "${modules[@]}" || return
    grep -qs '<testcase ' {*,*/*}/target/surefire-reports/TEST-*.xml || fail "no test method matches $*"
}

test_changed() {
    cd "$home" || return
    local files modules slow status=0
    files=$(changed_files "$(upstream_commit)" .) || fail "test --changed needs a Git repository"
    [ -n "$files" ] || { echo "Nothing differs from the upstream branch" && return; }
    read -r -a modules <<<"$(module_directories | xargs)"
    compile_tests "${modules[@]}" || return
    # shellcheck disable=SC2046 # a list of packages
    beside lint_java run_compiled_tests "$(select_packages $(affected_packages))" slow,long "${modules[@]}" || status=1
    slow=$(changed_java_files "$(upstream_commit)" | xargs grep -ls '@Tag("slow")' /dev/null | sed -n 's|.*/src/test/java/||p' | tr '\n' ,)
    [ -z "$slow" ] || run_compiled_tests "-Dtest=$slow" long "${modules[@]}" || status=1
    ! grep -qE '\.pyi?$|(ruff|pyproject)\.toml$' <<<"$files" || check_python || status=1
    return "$status"
}

module_directories() {
    sed -n 's/.*<module>\(.*\)<.*/\1/p' pom.xml
}

# Prints the test packages of the modules with changed `files` and of those that depend on them, and the repository's rules.
affected_packages() {
    local module jars=() changed=' '
    for module in $(module_directories); do
        if grep -qE "^(pom\.xml|$module/(pom\.xml|src/main/))" <<<"$files" ||
            { [ "$module" = gateway-ingress/process ] && grep -q ^ops/config/ <<<"$files"; }; then
            jars+=(-e "/$module/target/")
            changed+="$module "
        elif grep -q "^$module/src/" <<<"$files"; then
            changed+="$module "
        fi
    done
    for module in $(module_directories); do
        if [[ $changed = *" $module "* ]] || { [ ${#jars[@]} != 0 ] && grep -qF "${jars[@]}" "$module/target/test-class-path.txt"; }; then
            (cd "$module/src/test/java" && printf '%s\n' io/lockstep/*)
        fi
    done
    ! grep -qE '^(lockstep$|ops/launcher/)' <<<"$files" || printf '%s\n' io/lockstep/{cli,chaostests/launcher}
    echo io/lockstep/chaostests/tidy
}

# compile_tests MODULE…   Maven builds only the first time, and after a change of its own inputs.
compile_tests() {
    local module list jar
    # Other commands must rebuild, even if the sources later return to those of their last build.
    [ ! -f target/.built ] || [ "$(cat target/.built)" = "$(fingerprint)" ] || : >target/.built
    detach_jars
    for module in "$@"; do
        list=$module/target/test-class-path.txt
        if [ ! -f "$list" ] ||
            [ -n "$(find pom.xml .mvn {*,*/*}/{pom.xml,src/main/jte} codecs/src/main/resources -newer "$list" 2>/dev/null)" ]; then
            echo Building
            run_maven -q -T 2 package -DskipTests "${list_class_paths[@]}" -am -pl "$(IFS=, && echo "$*")"
            return
        fi
    done
    "$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ops/lint/src/main/java/io/lockstep/lint/IncrementalBuild.java "$@" || return
    # Processes that tests start run from target/lib. Links make it follow the jars that run_compiled_tests updates.
    for jar in "$home"/{*,*/*}/target/*-"$version".jar; do
        for list in {*,*/*}/target/lib/"${jar##*/}"; do
            [[ ! -f $list || -L $list ]] || ln -sf "$jar" "$list"
        done
    done
}

# run_compiled_tests SELECTION EXCLUDED_TAGS MODULE…
run_compiled_tests() {
    run_maven resources:resources resources:testResources jar:jar surefire:test "$1" "-DexcludedGroups=$2" \
        -Dsurefire.failIfNoSpecifiedTests=false -T 2 -am -pl "$(IFS=, && echo "${*:3}")"
}
