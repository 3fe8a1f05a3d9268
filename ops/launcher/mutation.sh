# shellcheck shell=bash
# ./lockstep test --long mutation. Sourced by test.sh.
# shellcheck disable=SC2154

test_mutants() {
    run_maven -q -P mutation -pl state-machine -am test-compile dependency:build-classpath \
        -Dmdep.outputFile=target/mutation-class-path.txt -Dmdep.regenerateFile=true && run_pit
}

run_pit() (
    cd "$home/state-machine" || return
    local each class_path properties=() root=io.lockstep.statemachine output=target/mutation
    for each in ${options[@]+"${options[@]}"}; do
        [[ $each != -Dmutation.* ]] || properties+=("$each")
    done
    class_path=$output/plugins:src/mutation:target/classes:target/test-classes:$(cat target/mutation-class-path.txt)
    rm -rf "$output"
    "$jdk/bin/javac" -cp "$class_path" -d "$output/plugins" src/mutation/*.java || return
    echo "PIT writes its report to state-machine/$output/index.html"
    # A timeout counts as a kill, so it must be too long for a busy machine to cause one.
    "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx1g -cp "$class_path" ${properties[@]+"${properties[@]}"} \
        io.lockstep.mutation.MutationMain \
        --targetClasses "$(printf '%s,' "$root".engine.{exit,risk,ledger}'.*')" \
        --targetTests "$(printf '%s,' "$root".{story,recorded,engine.{exit,risk,ledger,order}}'.*Test')" --excludedGroups slow,long \
        --excludedTestClasses '*.SeveralFeedsTest,*.StrategyMemoryTest,*.UnitsTest' \
        --jvmArgs "$(printf '%s,' "${access[@]}")-XX:TieredStopAtLevel=1,-Xms1g,-Xmx1g" \
        --timeoutConst 5000 --timeoutFactor 4 \
        --mutableCodePaths "$PWD/target/classes" --sourceDirs src/main/java \
        --reportDir "$output" --outputFormats HTML,XML --verbosity NO_SPINNER || return
    ! grep -E "status=.(RUN_ERROR|NON_VIABLE)" "$output/mutations.xml" ||
        { echo "lockstep: PIT could not run the mutants above, but has counted them as killed" >&2 && return 1; }
)
