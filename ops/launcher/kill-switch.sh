# shellcheck shell=bash
# The fast path of `./lockstep command kill`: stops the gateways on this machine before a JVM has started, whether or not the
# cluster responds. Each gateway announces its cluster members and its kill directory in a directory that only its user can read. A
# kill file is named after the scope that it stops, and is removed once the halt is in the log, where the engine enforces it.
# Gateways that this script misses, because it neither resolves host names nor parses all of HOCON, are stopped by LocalGateways.java.
#
# Sourced by the launcher. It starts no other process before the gateways are stopped, not even a subshell: on a busy machine each
# costs a tenth of a second.

# kill_at_once ARGUMENTS…   those of `./lockstep command`; nothing happens where they are not a kill's. Adds to `killed` the
# files that it puts there.
kill_at_once() {
    local scope members config='' own=''
    read_kill "$@" || return 0
    stop_gateways
    [ ${#killed[@]} -gt 0 ] || return 0
    trap 'end_kill $?' EXIT
    echo "lockstep: created kill files for ${#killed[@]} gateway(s) on this machine." >&2
}

# Sets `scope`, `members`, `config`, and `own`: the file's text, if it identifies the cell.
# Fails on arguments that it does not understand, and leaves those to the JVM.
read_kill() {
    local setting='' names_cell='' text
    while [[ ${1:-} = --* ]]; do
        [[ $1 != --*=* ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
        case "$1 ${2:-}" in
            '--set cell-name'* | '--set firm'*) return 1 ;; # only the JVM can look a cell up
            '--set members'*) setting=$2 names_cell=1 ;;
            '--set cell-identity'*) names_cell=1 ;;
            '--config '*) config=$2 ;;
            '--set '* | '--cell '*) ;;
            *) return 1 ;;
        esac
        shift 2 || return 1
    done
    [[ ${config:-${deployment:-}} != *'#'* ]] || return 1 # one cell of a file with several
    [ -n "$config" ] || ! { read_text "${deployment:-}" && [[ $text = *deployment* ]]; } || config=$deployment
    ! { read_text "$config" && [[ $text =~ (cell-name|firm)[[:space:]\"]*[=:][[:space:]]*\"?[^\"[:space:]] ]]; } || return 1
    ! { read_text "$config" && [[ $text =~ (^|[[:space:]])cells[[:space:]]*[{.=:] ]]; } || return 1
    if [ -z "$names_cell" ] && read_text "$config" && [[ $text =~ cell-identity[[:space:]\"=:]+[0-9a-f]{16}\" ]]; then
        own=$text
    fi
    [ "${1:-}" = kill ] && read_scope "${@:2}" && read_members "$setting" "$config"
}

# Gateways know accounts and shards. What a strategy has at the venue, only the engine knows.
read_scope() {
    [[ ${1:-} != --*=* ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
    case "$# ${1:-}" in
        '0 ') scope=everything ;;
        '2 --account') [[ $2 =~ ^(0|[1-9][0-9]*)$ ]] && scope=account-$2 ;;
        '2 --shard') [[ $2 =~ ^[A-Za-z0-9][A-Za-z0-9._#-]*$ ]] && scope=shard-$2 ;;
        *) return 1 ;;
    esac
}

# By the setting, else by the user's file, else by default.
read_members() {
    local text=$1 words IFS=$' \t\n'
    [ -n "$text" ] || [ -z "$2" ] || read_text "$2" || return 1
    [[ $text = *members* || $text = *include* ]] || read_text "${BASH_SOURCE[0]%/*}/../config/operator.conf"
    [[ $text =~ .*members[[:space:]\"]*[=:]?[[:space:]]*\[([^]$]*)\] ]] || return 1
    read -r -a words <<<"${BASH_REMATCH[1]//[[:space:]\",]/ }"
    IFS=,
    members="${words[*]}"
}

# Sets `text` to a file without its comments.
read_text() {
    local line
    [ -r "$1" ] || return 1
    text=''
    while IFS= read -r line || [ -n "$line" ]; do text+="${line%%#*} "; done <"$1"
}

# Puts a file for each gateway of the members that this user runs here.
stop_gateways() {
    local announcement its_members directory
    for announcement in /dev/shm/lockstep-*/kill-switch "${TMPDIR:-/tmp}"/lockstep-*/kill-switch; do
        [ -O "${announcement%/*}" ] && [ ! -L "${announcement%/*}" ] && [ -f "$announcement" ] || continue
        { read -r its_members && read -r directory; } <"$announcement" || continue
        shares_member "$its_members" && [ -d "$directory" ] || continue
        ! is_foreign "$announcement" || continue
        : >>"$directory/$scope" && killed+=("$directory/$scope")
    done
}

# is_foreign ANNOUNCEMENT   whether a gateway has both another identity and another deployment file. In doubt it has not.
is_foreign() {
    local identity file
    { read -r _ && read -r _ && read -r _ && read -r identity && IFS= read -r file; } <"$1" || return 1
    [[ -n $own && $own != *"$identity"* && ! $file -ef $config ]]
}

# shares_member LIST   whether a comma-separated list has one of `members`, in any letter case. The JVM resolves host names.
shares_member() {
    local member list result=1
    IFS=, read -r -a list <<<"$1"
    shopt -s nocasematch
    for member in ${list[@]+"${list[@]}"}; do
        [[ ,$members, != *",$member,"* ]] || result=0
    done
    shopt -u nocasematch
    return $result
}

# end_kill CODE   the command's: 0 says that the log has the halt.
end_kill() {
    if [ "$1" = 0 ]; then
        rm -f "${killed[@]}"
        return
    fi
    echo 'lockstep: these kill files stay until the command succeeds, or until you delete them to resume trading:' >&2
    printf '  %s\n' "${killed[@]}" >&2
}
