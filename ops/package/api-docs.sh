# shellcheck shell=bash
# Sourced by the package build, after ops/launcher/jvm.sh.
# shellcheck disable=SC2154

# stage_api_docs INSTALLATION   adds the sources and Javadoc of the artifacts that `strategy build` installs.
stage_api_docs() {
    local engine=io.lockstep.statemachine.engine
    api_jars "$1" state-machine/strategy-api -subpackages io.lockstep.strategyapi
    api_jars "$1" state-machine "$engine" "$engine".{calculation,hedge,ledger,market,order,strategy}
    api_jars "$1" ops/backtest ops/backtest/src/main/java/io/lockstep/backtest/PaperMarket.java
    chmod -R a+rX "$1/api"
}

# api_jars INSTALLATION MODULE WHAT_TO_DOCUMENT…
api_jars() {
    local base=$1/api/${2##*/}-$version jars=("$1"/lib/*.jar "$1"/lib/*/*.jar) quick=-J-XX:TieredStopAtLevel=1
    mkdir -p "$base"
    "$jdk/bin/javadoc" "$quick" -quiet -notimestamp -noindex --no-fonts -Xdoclint:none -d "$base" \
        --source-path "$2/src/main/java" --class-path "$(IFS=: && echo "${jars[*]}")" "${@:3}"
    "$jdk/bin/jar" "$quick" --create --date 2020-01-01T00:00:00Z --file "$base-javadoc.jar" -C "$base" .
    "$jdk/bin/jar" "$quick" --create --date 2020-01-01T00:00:00Z --file "$base-sources.jar" -C "$2/src/main/java" .
    rm -r "$base"
}
