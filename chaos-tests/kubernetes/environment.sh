# shellcheck shell=bash
# The node, the Python image and the servers of check-components and check-bots, which source this file. They have no route to any other host.
# shellcheck disable=SC2154

address=10.88.0.1
export PATH=$tools/bin:$PATH KUBECONFIG=$work/node/kubeconfig KUBECACHEDIR=$work/node/cache
export VAULT_ADDR=http://$address:8200 VAULT_TOKEN=check CHECKPOINT_DISABLE=1

inside() {
    nsenter --net --target "$node" "$@"
}

kubectl() {
    inside kubectl "$@"
}

# chart ACTION OPTIONS…
chart() {
    inside helm "$1" lockstep "$home/ops/helm/lockstep" -f "$here/values.yaml" -f "$values" --timeout 3m "${@:2}" >/dev/null
}

# await_ready COMPONENT PODS   Helm's --wait ignores StatefulSets that update on deletion.
await_ready() {
    kubectl wait "statefulset/lockstep-$1" --for="jsonpath={.status.readyReplicas}=$2" --timeout=2m
}

console() {
    kubectl exec lockstep-console-0 -- lockstep "$@"
}

# The paper venue's ledger, on its volume.
find_ledger() {
    # shellcheck disable=SC2034 # read by check-common.sh
    ledger=$work/node/lib/$(kubectl get pvc data-lockstep-venue-0 -o 'jsonpath={.spec.volumeName}')/venue/venue-ledger.jsonl
}

# valkey COMMAND…
valkey() {
    # shellcheck disable=SC2016
    inside timeout 10 bash -c 'exec 3<>"/dev/tcp/$0/6379"; printf "%s\r\nQUIT\r\n" "$*" >&3; cat <&3' "$address" "$@"
}

# An image with what the manual requires, and a model. It has no Lockstep, and no entry for the pods' user.
build_python_image() (
    root=$tools/python-image date=@0
    [ -x "$tools/python/bin/python3" ] || micromamba create -y -p "$tools/python" -c conda-forge python=3.13 numpy nomkl
    # shellcheck source=ops/package/image.sh
    . "$home/ops/package/image.sh"
    rm -rf "$root"{,.parts}
    copy_programs "$root" "${image_programs[@]}"
    cp -L --parents /lib/x86_64-linux-gnu/lib{dl.so.2,m.so.6,pthread.so.0,rt.so.1,util.so.1} "$root"
    cp -r --parents /usr/lib/locale/C.utf8 "$root"
    mkdir "$root"/{app,opt}
    cp -al "$tools/python" "$root/opt/"
    printf 'import numpy as np\n\n\ndef size(closes: np.ndarray) -> float:\n    return 0.0002 * float(np.sign(closes[0]))\n' >"$root/app/model.py"
    write_image "$root" localhost/python:1 "$tools/python.tar" '{"Env": ["PATH=/opt/python/bin:/usr/bin"]}'
    rm -r "$root"
)

# The node runs until its standard input is closed, which the end of `sleep` does.
start_node() {
    local image n
    [ -f "$tools/python.tar" ] || build_python_image
    cd "$work" || return
    mkfifo input
    sleep infinity >input &
    children+=($!)
    "$here/node" "$tools" node <input >node.log 2>&1 &
    await "the API server" test -f node/ready
    node=$(cat node/pid)
    for image in "$archive" "$tools/python.tar"; do
        nsenter --mount --target "$node" ctr --namespace k8s.io images import "$image" >/dev/null
    done
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    for n in {1..20}; do
        mkdir "node/lib/volume-$n"
        echo "---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: volume-$n}, spec: {
  capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], local: {path: /var/lib/volume-$n},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}"
    done | kubectl create -f - >/dev/null
}

# serve COMMAND…
serve() {
    HOME=$work nsenter --net --target "$node" "$@" >"$work/$1.log" 2>&1 &
    children+=($!)
}

start_servers() {
    mkdir -p s3/backups
    MINIO_UPDATE=off MINIO_CALLHOME_ENABLE=off MINIO_BROWSER=off MINIO_ROOT_USER=check MINIO_ROOT_PASSWORD=check-secret \
        serve minio server --address "$address:9000" s3
    serve valkey-server --bind "$address" --protected-mode no --save ''
    serve vault server -dev -dev-root-token-id="$VAULT_TOKEN" -dev-no-store-token -dev-listen-address="$address:8200"
}

# configure_vault SECRETS   gives each component a role that can read only its own principals.
configure_vault() {
    local component files
    kubectl create serviceaccount vault
    kubectl create clusterrolebinding vault --clusterrole system:auth-delegator --serviceaccount default:vault
    inside vault auth enable kubernetes
    inside vault write auth/kubernetes/config kubernetes_host="https://$address:6443" kubernetes_ca_cert=@node/pki/crt \
        token_reviewer_jwt="$(kubectl create token vault)" disable_local_ca_jwt=true
    while read -r component files; do
        # shellcheck disable=SC2086
        (cd "$1" && cat $files) | inside vault kv put "secret/lockstep/$component" principals=-
        inside vault policy write "$component" - <<<"path \"secret/data/lockstep/$component\" { capabilities = [\"read\"] }"
        inside vault write "auth/kubernetes/role/lockstep-$component" token_policies="$component" \
            bound_service_account_names="lockstep-$component" bound_service_account_namespaces=default
    done >>vault-setup.log 2>&1 <<END
member *
gateway gateway-1
feed feed-1
edge reader operator operator-2
risk risk-1
connect reader
backup member-0
calc feed-1
console operator
END
}

release_resources() {
    [ -z "${node:-}" ] || kubectl get pods || true
}
