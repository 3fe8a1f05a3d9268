# shellcheck shell=bash
# ./lockstep package. Sourced by the launcher.
# shellcheck disable=SC2154

package_command() {
    case "${1:-}" in
        '') build_packages ;;
        --install) install_libraries ;;
        --image) package_image "${@:2}" ;;
        --help | -h)
            cat <<EOF
Usage: lockstep package [--install | --image [--no-training]]
Creates archives and a Debian package in target/. See ops/docs/start/install.md.

  --install       Instead, installs the libraries for strategy projects in the local Maven repository.
  --image         Instead, creates a container image for docker load. See ops/docs/operations/containers.md.
  --no-training   Leaves the AOT caches out of the image. That saves a minute, and processes warm up more slowly.
EOF
            ;;
        *) fail "package has no option $1. See ./lockstep package --help" ;;
    esac
}

build_packages() {
    build
    maven -q org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom >>"$home/target/build.log" 2>&1 ||
        fail "the software bill of materials could not be generated. See $home/target/build.log"
    JAVA_HOME="$jdk" "$home/ops/package/build"
}

package_image() {
    [[ $* = '' || $* = --no-training ]] || fail "package --image accepts only --no-training, but got $*"
    build
    JAVA_HOME="$jdk" "$home/ops/package/build" --image "$@"
}

# Installs the libraries that strategy projects compile and test against; the engine with sources and Javadoc.
install_libraries() {
    local stamp="$home/target/.installed" now
    now="$(fingerprint) $version"
    if [ "$(cat "$stamp" 2>/dev/null)" != "$now" ] || [ ! -d "$HOME/.m2/repository/io/lockstep/backtest/$version" ]; then
        echo "lockstep: installing into the local Maven repository (a minute or two) …" >&2
        maven -q install -pl ops/backtest -am -DskipTests -Dmaven.test.skip=true
        maven -q install -Pwith-sources -pl state-machine,state-machine/strategy-api -DskipTests -Dmaven.test.skip=true
        mkdir -p "$home/target"
        echo "$now" >"$stamp"
    fi
    echo "installed: io.lockstep:state-machine:$version, io.lockstep:backtest:$version"
}
