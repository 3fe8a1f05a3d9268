# shellcheck shell=bash
# Sourced by the checks that run a package or an image without a route to any other host. For namespaces, they set `archive` and `prefix`.
# shellcheck disable=SC2154

work=$(mktemp -d)
ledger=''
timeout_seconds=120
children=()
namespaces=()
systemd_image=lockstep-systemd:bookworm

fail() {
    echo "$*" >&2
    exit 1
}

create_namespace() {
    ip netns add "$prefix-$1"
    namespaces+=("$prefix-$1")
    ip -n "$prefix-$1" link set lo up
}

# create_machine N   creates its namespace, and unpacks the package into its directory.
create_machine() {
    create_namespace "$1"
    mkdir "$work/$1"
    tar -C "$work/$1" -xf "$archive"
}

# on MACHINE ARGUMENTS…   runs lockstep there.
on() {
    local directory=$work/$1
    ip netns exec "$prefix-$1" env -C "$directory" LOCKSTEP_CONFIG=cell/lockstep.conf "$directory"/lockstep-*/bin/lockstep "${@:2}"
}

# up MACHINE…
up() {
    local n
    for n; do
        ip netns exec "$prefix-$n" "$work/$n"/lockstep-*/bin/lockstep up --config "$work/$n/cell/lockstep.conf" >>"$work/up-$n.log" 2>&1 &
        children+=($!)
    done
}

stop() {
    [ ${#children[@]} = 0 ] || kill "${children[@]}" 2>/dev/null || true
    wait
    children=()
}

# await DESCRIPTION COMMAND…
await() {
    local deadline=$((SECONDS + timeout_seconds))
    until "${@:2}"; do
        [ "$SECONDS" -lt "$deadline" ] || fail "timed out after $timeout_seconds s, waiting for $1"
        sleep 0.5
    done
}

# count FACT   in the paper venue's ledger.
count() {
    cat "$ledger" 2>/dev/null | grep -c "\"fact\":\"$1\"" || true
}

exceeds() {
    [ "$(count "$1")" -gt "$2" ]
}

# A fill alone could be that of an order which was left open.
await_trading() {
    await "a new order" exceeds accepted "$(count accepted)"
    await "a fill" exceeds fill "$(count fill)"
    echo "== trading after $SECONDS s: the venue has $(count accepted) orders and $(count fill) fills"
}

require_no_duplicate_order() {
    local repeated
    repeated=$(grep '"fact":"order"' "$ledger" | grep -o '"clientOrderId":"[^"]*"' | sort | uniq -d)
    [ -z "$repeated" ] || fail "the venue received these orders twice: $repeated"
}

require_systemd_image() {
    ! docker image inspect $systemd_image >/dev/null 2>&1 || return 0
    debootstrap --variant=minbase --include=ca-certificates,systemd,systemd-sysv,dbus,openssh-server,sudo bookworm "$work/debian" >"$work/debootstrap.log"
    tar -C "$work/debian" -c . | docker import - $systemd_image
}

# boot_systemd DOCKER_OPTION…   Docker mounts the container's cgroups read-only, but systemd must create one for each service.
boot_systemd() {
    docker run --detach "$@" --cgroupns private --cap-add SYS_ADMIN --env container=docker --tmpfs /run --shm-size 1g \
        $systemd_image sh -c 'umount -R /sys/fs/cgroup && mount -t cgroup2 none /sys/fs/cgroup && mount --make-rshared / && exec /lib/systemd/systemd' >/dev/null
}

# run_steps FUNCTION…
run_steps() {
    local step
    for step; do
        echo "== $SECONDS s: ${step//_/ }"
        "$step"
    done
}

# A check that creates more than children and namespaces redefines this.
release_resources() {
    :
}

clean_up() {
    local code=$? name
    release_resources
    stop
    for name in "${namespaces[@]}"; do
        ip netns pids "$name" | xargs -r kill -KILL || true # left by an `up` that the check has killed
        ip netns delete "$name"
    done
    if [ "$code" = 0 ]; then rm -rf "$work" && echo PASSED; else echo "FAILED: the logs are in $work" >&2; fi
}

trap clean_up EXIT
trap 'exit 1' INT TERM
