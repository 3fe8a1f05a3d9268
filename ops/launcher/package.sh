# shellcheck shell=bash
# ./lockstep package. Sourced by the launcher.
# shellcheck disable=SC2154

package_command() {
    case "${1:-}" in
        '') build_packages ;;
        --install) install_libraries ;;
        --directory) package_directory "${@:2}" ;;
        --image) package_image "${@:2}" ;;
        --help | -h)
            cat <<EOF
Usage: lockstep package [--install | --directory DIR | --image [--no-training]]
Creates archives, Python wheels and a Debian package in target/. See ops/docs/start/install.md.

  --install        Instead, installs the libraries for strategy projects in the local Maven repository.
  --directory DIR  Instead, creates an unpacked installation without a Java runtime in a new directory.
  --image          Instead, creates a container image for docker load. See ops/docs/operations/containers.md.
  --no-training    Leaves the AOT caches out of the image. That saves a minute, and processes warm up more slowly.
EOF
            ;;
        *) fail "package has no option $1. See ./lockstep package --help" ;;
    esac
}

build_packages() {
    [[ $(tar --version) = *GNU* ]] || fail "the archives need GNU tar on the PATH. To build only a wheel, run: pip wheel --no-deps ."
    build
    maven -q org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom >>"$home/target/build.log" 2>&1 ||
        fail "the software bill of materials could not be generated. See $home/target/build.log"
    JAVA_HOME="$jdk" "$home/ops/package/build"
}

package_directory() {
    [[ $# = 1 && -n $1 ]] || fail "package --directory needs one directory"
    [ ! -e "$1" ] || fail "$1 already exists: name a new directory"
    [[ $1 = /* ]] || set -- "$PWD/$1"
    { [ -n "${LOCKSTEP_NO_BUILD:-}" ] && is_built; } || build
    JAVA_HOME="$jdk" "$home/ops/package/build" --directory "$1"
}

package_image() {
    [[ $* = '' || $* = --no-training ]] || fail "package --image accepts only --no-training, but got $*"
    build
    JAVA_HOME="$jdk" "$home/ops/package/build" --image "$@"
}

# Installs the libraries that strategy projects compile and test against, with sources and Javadoc.
install_libraries() {
    local stamp="$home/target/.installed" now
    now="$(fingerprint) $version"
    if [ "$(cat "$stamp" 2>/dev/null)" != "$now" ] || [ ! -d "$HOME/.m2/repository/io/lockstep/backtest/$version" ]; then
        echo "lockstep: installing into the local Maven repository (a minute or two) …" >&2
        maven -q install -pl ops/backtest -am -DskipTests -Dmaven.test.skip=true
        maven -q install -Pwith-sources -pl state-machine,state-machine/strategy-api,ops/backtest -DskipTests -Dmaven.test.skip=true
        mkdir -p "$home/target"
        echo "$now" >"$stamp"
    fi
    echo "installed: io.lockstep:state-machine:$version, io.lockstep:backtest:$version"
}
