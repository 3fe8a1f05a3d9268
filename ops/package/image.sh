# shellcheck shell=bash
# Builds the container image as an archive for `docker load`. It needs neither a container engine nor a base image: the shell and
# the C library come from this machine. Sourced by the package build.
# shellcheck disable=SC2154

# What the launcher, the supervisor, the chart's scripts, the Compose file and `kubectl cp` need.
image_programs=(awk bash cat chmod cmp cp cut dirname env getent grep head id locale ls mkdir mktemp mv openssl readlink rm sed setsid
    sh sleep sort tar timeout touch uname)
image_user=10001
image_python=(python=3.14 pandas ta-lib pip)

# build_image [--no-training]
build_image() {
    local root=$work/image file=$out/$name-image.tar
    local installation=$root/usr/lib/lockstep
    if [ "$(uname -sm)" != "Linux x86_64" ] || ! command -v dpkg-query >/dev/null; then
        progress "the image can be built only on Debian or Ubuntu for x64"
        exit 2
    fi
    command -v micromamba >/dev/null || { progress "the image's Python comes from conda-forge: install micromamba"; exit 2; }
    rm -rf "$work"
    stage "$installation"
    rm -r "$installation"/{lib/benchmarks,ops/docs/images}
    progress "creating the Java runtime …"
    own_runtime "$installation"
    if [ "${1:-}" != --no-training ]; then
        progress "creating the AOT caches in a training run (about a minute) …"
        train_in "$installation"
    fi
    progress "installing Python …"
    add_python "$root"
    add_system "$root"
    write_image "$root" "lockstep:$version" "$file" '{
      "User": "'$image_user:$image_user'", "Entrypoint": ["lockstep"], "Cmd": ["--help"], "WorkingDir": "/var/lib/lockstep",
      "Env": ["PATH=/usr/bin", "LANG=C.UTF-8", "TMPDIR=/var/tmp", "LOCKSTEP_PYTHON=/opt/python/bin/python3"],
      "Labels": {"org.opencontainers.image.version": "'"$version"'", "org.opencontainers.image.licenses": "Apache-2.0"}}'
    rm -rf "$work"
    (cd "$out" && ls -sh "${file##*/}")
}

add_python() {
    local prefix=$1/opt/python
    micromamba create -y -p "$prefix" --relocate-prefix /opt/python --always-copy --no-pyc -c conda-forge "${image_python[@]}" \
        >"$work/python.log" 2>&1 || { cat "$work/python.log" >&2; exit 1; }
    rm -rf "${prefix:?}"/{include,man,share/{doc,man,terminfo}} "$prefix"/lib/python3.*/site-packages/pandas/tests
    # The image is read-only, so this is the only chance to cache the byte code. Its file times change, so it must not depend on them.
    "$prefix/bin/python3" -m compileall -q -x '/(tests|pip|idlelib)/' --invalidation-mode unchecked-hash -s "$1" -p / \
        "$prefix"/lib/python3.??
    add_python_licenses "$prefix"
    make_readable "$prefix"
}

# conda-forge keeps each package's license files in its cache, outside the environment. GCC's libraries install theirs,
# and SQLite ("blessing") is in the public domain.
add_python_licenses() {
    "$1/bin/python3" -B - "$1" <<'EOF'
import json, pathlib, shutil, sys

prefix = pathlib.Path(sys.argv[1])
for file in prefix.glob("conda-meta/*.json"):
    package = json.loads(file.read_text())
    texts = pathlib.Path(package["extracted_package_dir"], "info/licenses")
    if package["files"] and not package.get("license"):
        sys.exit(f"lockstep: the license of the conda-forge package {package['name']} is unknown")
    if texts.is_dir():
        shutil.copytree(texts, prefix / "share/licenses" / package["name"], dirs_exist_ok=True)
    elif package["files"] and package["license"] not in ("GPL-3.0-only WITH GCC-exception-3.1", "blessing"):
        sys.exit(f"lockstep: the conda-forge package {package['name']} has no text of its license, {package['license']}")
EOF
    # GCC's runtime libraries bring only their exception to this license.
    cp /usr/share/common-licenses/GPL-3 "$1/share/licenses/"
}

add_system() {
    local root=$1 copied=()
    copy_programs "$root" "${image_programs[@]}"
    copy_libraries "$root" "$root"/usr/lib/lockstep/runtime/lib/{server/libjvm,libjli,libnet,libzip}.so "$root/opt/python/bin/python3"
    mkdir -p "$root"/{etc/lockstep,usr/lib/locale,var/lib/lockstep,var/tmp}
    cp -r /usr/lib/locale/C.utf8 "$root/usr/lib/locale/"
    cp -L /etc/os-release "$root/etc/"
    install -m 755 ops/package/lockstep-probe "$root/usr/bin/"
    ln -s ../lib/lockstep/bin/lockstep "$root/usr/bin/lockstep"
    ln -s var/tmp "$root/tmp"
    chmod 1777 "$root/var/tmp"
    echo "lockstep:x:$image_user:$image_user::/var/lib/lockstep:/usr/bin/bash" >"$root/etc/passwd"
    echo "lockstep:x:$image_user:" >"$root/etc/group"
    echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
    add_public_authorities "$root"
    add_package_records "$root"
}

# Adds Mozilla's list as Debian ships it. This machine's own bundle may also contain private authorities.
add_public_authorities() {
    local certificates
    mapfile -t certificates < <(dpkg-query -L ca-certificates | grep '/mozilla/.*\.crt$')
    [ ${#certificates[@]} -gt 0 ] || { progress "the image needs public root certificates: install ca-certificates"; exit 2; }
    mkdir -p "$1/etc/ssl/certs"
    awk 1 "${certificates[@]}" >"$1/etc/ssl/certs/ca-certificates.crt"
    copied+=("${certificates[0]}")
}

# copy_programs ROOT NAME…   with their shared libraries. Like copy_libraries, it adds the original files to `copied`.
copy_programs() {
    local root=$1 programs
    mapfile -t programs < <(PATH=/usr/bin:/bin type -P "${@:2}")
    mkdir -p "$root/usr/bin"
    cp -L "${programs[@]}" "$root/usr/bin/"
    copied+=("${programs[@]}")
    copy_libraries "$root" "${programs[@]}"
}

# copy_libraries ROOT FILE…   the system's shared libraries that the files need.
copy_libraries() {
    local needed
    mapfile -t needed < <(ldd "${@:2}" | grep -oP '(=> |\t)\K/(usr/)?lib(64|/x86_64-linux-gnu)/\S+' | sort -u)
    cp -L --parents "${needed[@]}" "$1"
    copied+=("${needed[@]}")
}

# Vulnerability scanners read these versions, and the packages' licenses require their notices.
add_package_records() {
    local root=$1 package patterns
    # dpkg lists a file either with or without /usr.
    mapfile -t patterns < <(realpath "${copied[@]}" | sed 's|^/usr||; s|^|*|' | sort -u)
    mkdir -p "$root/var/lib/dpkg/status.d"
    cp -r --parents /usr/share/common-licenses "$root" # the notices only refer to these texts
    for package in $(dpkg-query -S "${patterns[@]}" | grep -v diversion | cut -d: -f1 | sort -u); do
        { dpkg-query -s "$package:amd64" 2>/dev/null || dpkg-query -s "$package:all"; } >"$root/var/lib/dpkg/status.d/$package"
        [ ! -f "/usr/share/doc/$package/copyright" ] || cp -L --parents "/usr/share/doc/$package/copyright" "$root"
    done
}

# write_image ROOT TAG FILE CONFIG   one layer; CONFIG is the JSON object `config` of the OCI image configuration.
write_image() {
    local root=$1 parts=$1.parts options=(--sort=name --numeric-owner --mtime="$date")
    mkdir "$parts"
    tar -C "$root" "${options[@]}" --owner=0 --group=0 --exclude=./var/lib/lockstep -cf "$parts/layer.tar" .
    # A new volume takes its owner from this directory.
    [ ! -d "$root/var/lib/lockstep" ] ||
        tar -C "$root" "${options[@]}" --owner=$image_user --group=$image_user -rf "$parts/layer.tar" ./var/lib/lockstep
    printf '{"architecture": "amd64", "os": "linux", "created": "%s", "config": %s, "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}\n' \
        "$(date -u -d "$date" +%FT%TZ)" "$4" "$(sha256sum <"$parts/layer.tar" | cut -d' ' -f1)" >"$parts/config.json"
    printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]\n' "$2" >"$parts/manifest.json"
    tar -C "$parts" "${options[@]}" --owner=0 --group=0 -cf "$3" config.json layer.tar manifest.json
    rm -r "$parts"
}
