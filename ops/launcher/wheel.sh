# shellcheck shell=bash
# The extras and the AOT cache of an engine that pip has installed. Sourced by the launcher.
# shellcheck disable=SC2034,SC2154

# require_extra COMMAND   fails if `modules` needs an extra that is not installed.
require_extra() {
    local extra
    case $modules in
        connect | offsite) extra=connectors ;;
        *,benchmarks) extra=bench ;;
        *) return 0 ;;
    esac
    is_installed "$modules" || fail "$1 needs the extra $extra. Run: pip install 'lockstep-trading[$extra]==$wheel_version'"
}

# Sets `aot` to the user's cache for backtests, which the first backtest creates. A wheel cannot include one, because a cache is
# valid only for one JDK and for the file times of its jars.
select_backtest_cache() {
    local key caches=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
    [ -n "$caches" ] || return 0
    caches+=/lockstep/aot
    key=$(cksum <<<"$home $wheel_digest $jdk")
    local name=backtest-${key%% *}
    is_cache_valid "$name" || train_backtest_cache "$caches/lockstep-$name.aot" || return 0
    [ ! -s "$caches/lockstep-$name.aot" ] || aot=("-XX:AOTCache=$caches/lockstep-$name.aot" -Xlog:aot=off)
}

# train_backtest_cache FILE   leaves an empty file after a failure, so that the next backtest does not try again.
train_backtest_cache() (
    [ -z "${LOCKSTEP_NO_BUILD:-}" ] && mkdir -p "$caches" 2>/dev/null && [ -w "$caches" ] || exit 1
    directory=$(mktemp -d "$caches/training.XXXXXX") || exit 1
    trap 'rm -rf "$directory"' EXIT
    trap 'exit 130' INT TERM
    echo "lockstep: creating an AOT cache, so that later backtests start faster (once, about 15 s) …" >&2
    find "$caches" -name 'lockstep-*.aot*' -atime +30 -exec rm -f {} + # left by removed environments and old versions
    if ! "$jdk/bin/java" "${access[@]}" -Xmx1g -Dlockstep.log=WARN -Dlockstep.home="$home" "-XX:AOTCacheOutput=$directory/cache" \
        -cp "$class_path" io.lockstep.cell.training.TrainingMain "$directory" 0 </dev/null >"$1.log" 2>&1 || [ ! -s "$directory/cache" ]; then
        echo "lockstep: the training run failed, so backtests start without an AOT cache. See $1.log" >&2
        rm -f "$directory/cache" && : >"$directory/cache"
    fi
    mv -f "$directory/cache" "$1" && cat "$jdk/release" >"$1.jdk"
)

# select_class_archive ARGUMENTS…   sets `aot` for up and the processes of its dry run, whose start is mostly class loading. Each
# JVM archives its classes (CDS) when it first exits, and later ones map them. The JVM replaces a damaged or outdated archive.
select_class_archive() {
    local key name=${1:-} creates=+ root=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
    case $name in
        up | status | logs | down | sign-in)
            [ -n "$root" ] || return 0
            root+=/lockstep/classes
            key=$(cksum <<<"$home $wheel_digest $jdk")
            export LOCKSTEP_CLASS_ARCHIVES=$root/${key%% *}
            # The short commands load a part of the classes of up, and use its archive.
            [[ $name = up && ! " $* " =~ \ (-d|--detach)\  ]] || creates=-
            name=up
            if [[ $creates = + && ! -d $LOCKSTEP_CLASS_ARCHIVES ]] && mkdir -p "$LOCKSTEP_CLASS_ARCHIVES" 2>/dev/null; then
                find "$root" -name '*.jsa' -atime +30 -exec rm -f {} + || true # left by removed environments and old versions
            fi
            ;;
        bot) name+=-${2:-} ;;
        shared | node | gateway | feed | edge | venue-simulator) ;;
        *) return 0 ;;
    esac
    local directory=${LOCKSTEP_CLASS_ARCHIVES:-}
    [[ -O $directory && -w $directory && -f $jdk/lib/server/classes.jsa ]] || return 0
    [[ $creates = + || -f $directory/$name.jsa ]] || return 0
    aot=("-XX:SharedArchiveFile=$directory/$name.jsa" "-XX:${creates}AutoCreateSharedArchive" -XX:+VerifySharedSpaces '-Xlog:cds*=off,aot*=off')
}
