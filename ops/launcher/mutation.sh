# shellcheck shell=bash
# ./lockstep test --long mutation, and --long strength. Sourced by test.sh.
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

test_strength() {
    run_maven -q -P strength -pl chaos-tests/simulation -am compile dependency:build-classpath \
        -Dmdep.outputFile=target/strength-class-path.txt -Dmdep.regenerateFile=true && measure_strength
}

measure_strength() (
    cd "$home/chaos-tests/simulation" || return
    local each class_path properties=() main=io.lockstep.simulation.StrengthMain output=target/strength
    for each in ${options[@]+"${options[@]}"}; do
        [[ $each != -Dstrength.* ]] || properties+=("$each")
    done
    class_path=$output/classes:target/classes:$(cat target/strength-class-path.txt)
    rm -rf "$output"
    "$jdk/bin/javac" -proc:none -cp "$class_path" -d "$output/classes" src/strength/*.java || return
    printf 'Premain-Class: %s\nCan-Redefine-Classes: true\n' "$main" >"$output/manifest"
    "$jdk/bin/jar" --create --file "$output/agent.jar" --manifest "$output/manifest" || return
    echo "The missed branches and each mutant's verdict are written to chaos-tests/simulation/$output"
    "$jdk/bin/java" "-javaagent:$output/agent.jar" "${access[@]}" -Xmx3g -Xmn400m -Dlockstep.log=OFF \
        -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9 \
        -cp "$class_path" ${properties[@]+"${properties[@]}"} "$main" \
        "$home/state-machine/target/classes" "$home/state-machine/src/main/java" "$output"
)
