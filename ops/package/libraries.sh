# shellcheck shell=bash
# Sourced by the package build, after ops/launcher/jvm.sh.

# stage_libraries DIRECTORY CLASS_PATH…   copies the core class path into the directory, and the additional jars of each module
# into a subdirectory with its name. A CLASS_PATH is written as in commands.txt.
stage_libraries() {
    local lib=$1 modules module before directory jars
    for modules in "${@:2}"; do
        class_path=''
        for module in core ${modules//,/ }; do
            before=$class_path
            append_module "$module"
            [ "$class_path" != "$before" ] || continue
            IFS=: read -r -a jars <<<"${class_path#"$before":}"
            directory=$lib/${module#core}
            mkdir -p "$directory"
            cp "${jars[@]}" "$directory"
        done
    done
}
