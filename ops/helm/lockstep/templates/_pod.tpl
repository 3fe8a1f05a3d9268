{{/* Parts of a pod. Unless stated otherwise, they take a list: the root context and a component with its values. */}}

{{/* What all pods share, Jobs included. It satisfies the Pod Security Standard `restricted`. */}}
{{- define "lockstep.pod" -}}
{{- $root := first . -}}
{{- $component := last . -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with $component.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with $component.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end -}}

{{- define "lockstep.container" -}}
{{- $root := first . -}}
{{- $component := last . -}}
image: {{ $component.pythonImage | default (printf "%s:%s" $root.Values.image.repository ($root.Values.image.tag | default $root.Chart.AppVersion)) | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
resources: {{ toJson $component.resources }}
terminationMessagePolicy: FallbackToLogsOnError
{{- end -}}

{{/* The environment and mounts of a container that belongs to the cell. */}}
{{- define "lockstep.process" -}}
{{- $root := first . -}}
{{- $component := last . -}}
{{ include "lockstep.container" . }}
workingDir: /var/lib/lockstep
env:
  - {name: HOME, value: /var/lib/lockstep}
  - {name: LOCKSTEP_CONFIG, value: /etc/lockstep/config/lockstep.conf}
  - {name: TMPDIR, value: /var/tmp}
  - {name: LOCKSTEP_JAVA_OPTIONS, value: {{ print "-Djava.io.tmpdir=/var/tmp " $component.javaOptions | quote }}}
  - {name: LOCKSTEP_LOG_FORMAT, value: {{ $root.Values.logFormat }}}
  - {name: COMPONENT, value: {{ $component.name }}}
  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  - {name: POD_INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
  {{- range $component.env }}
  - {{ toJson . }}
  {{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/lockstep}
  - {name: temporary, mountPath: /var/tmp}
  - {name: shared-memory, mountPath: /dev/shm}
  - {name: config, mountPath: /etc/lockstep/config, readOnly: true}
  {{- if $component.pythonImage }}
  - {name: installation, subPath: lockstep, mountPath: /usr/lib/lockstep, readOnly: true}
  - {name: installation, subPath: lockstep-probe, mountPath: /usr/bin/lockstep-probe, readOnly: true}
  {{- end }}
  {{- if hasKey $component "principals" }}
  - {name: secrets, mountPath: /etc/lockstep/secrets, readOnly: true}
  {{- end }}
  {{- if $component.botsConfigMap }}
  - {name: bots, mountPath: /etc/lockstep/bots, readOnly: true}
  {{- end }}
  {{- if $component.keysSecret }}
  - {name: keys, mountPath: /etc/lockstep/keys, readOnly: true}
  {{- end }}
  {{- if $component.tlsSecret }}
  - {name: tls, mountPath: /etc/lockstep/tls, readOnly: true}
  {{- end }}
{{- end -}}

{{- define "lockstep.volumes" -}}
{{- $root := first . -}}
{{- $component := last . -}}
- {name: temporary, emptyDir: {}}
- {name: shared-memory, emptyDir: {medium: Memory, sizeLimit: 512Mi}}
- {name: config, configMap: {name: {{ include "lockstep.name" (list $root "config") }}}}
{{- if $component.pythonImage }}
- {name: installation, emptyDir: {}}
{{- end }}
{{- if and $component.runsEngine $root.Values.strategiesConfigMap }}
- {name: strategies, configMap: {name: {{ $root.Values.strategiesConfigMap }}}}
{{- end }}
{{- if not $component.volume }}
- {name: data, emptyDir: {}}
{{- end }}
{{- if hasKey $component "principals" }}
- name: secrets
  {{- if $root.Values.secrets.vault.address }}
  projected:
    defaultMode: 0440
    sources: [{serviceAccountToken: {path: token}}]
  {{- else }}
  secret:
    secretName: {{ $root.Values.secrets.name }}
    defaultMode: 0440
    {{- with $component.principals }}
    items:
      {{- range . }}
      - {key: {{ . }}, path: {{ . }}}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- with $component.botsConfigMap }}
- {name: bots, configMap: {name: {{ . }}}}
{{- end }}
{{- with $component.keysSecret }}
- {name: keys, secret: {secretName: {{ . }}, defaultMode: 0440}}
{{- end }}
{{- with $component.tlsSecret }}
- {name: tls, secret: {secretName: {{ . }}, defaultMode: 0440}}
{{- end }}
{{- end -}}

{{- define "lockstep.initContainers" -}}
{{- $root := first . -}}
{{- $component := last . -}}
{{- if has $component.name (list "member" "backup" "connect") }}
# The process finds its own address by its name, which still resolves to the previous pod for some seconds.
- name: await-dns
  {{- include "lockstep.process" . | nindent 2 }}
  command: [bash, -c]
  args:
    - |
      name=$HOSTNAME.{{ include "lockstep.domain" (list $root $component.name) }}
      until [[ $(getent -s dns ahostsv4 "$name") = "$POD_IP "* ]]; do
        ((SECONDS < 120)) || { echo "$name does not resolve to $POD_IP: check clusterDomain and the cluster's DNS"; exit 1; }
        sleep 0.5
      done
{{- end }}
{{- if and $component.runsEngine $root.Values.strategiesConfigMap }}
# Optional: pods also fetch the jars that `lockstep strategy deploy` has uploaded.
- name: strategies
  {{- include "lockstep.container" (list $root (omit $component "pythonImage")) | nindent 2 }}
  command: [bash, -ec]
  args:
    - |
      mkdir -p /data/strategies
      for jar in /strategies/*.jar; do
        [ -e "$jar" ] && [ ! -e "/data$jar" ] || continue
        # The newest file is a strategy's current version, and that must remain the uploaded one.
        cp "$jar" /data/jar.part
        touch -d @0 /data/jar.part
        mv /data/jar.part "/data$jar"
      done
  volumeMounts: [{name: data, mountPath: /data}, {name: strategies, mountPath: /strategies, readOnly: true}]
{{- end }}
{{- if $root.Values.offsite.restore }}
- name: restore
  {{- include "lockstep.process" . | nindent 2 }}
  args: [restore, --id, $(POD_INDEX)]
{{- end }}
{{- if $component.pythonImage }}
# The Python image contains no Lockstep, so the process always has the version of the cell.
- name: install
  {{- include "lockstep.container" (list $root (omit $component "pythonImage")) | nindent 2 }}
  command: [cp, -dR, --preserve=timestamps, /usr/lib/lockstep, /usr/bin/lockstep-probe, /installation]
  volumeMounts: [{name: installation, mountPath: /installation}]
{{- end }}
{{- end -}}

{{/*
Takes a component. Liveness never depends on the quorum or the venue, because a restart restores neither. A member opens its port
only after it has replayed or copied the log, so the startup probe allows an hour.
*/}}
{{- define "lockstep.probes" -}}
{{- $live := printf "httpGet: {path: /health/live, port: %v}" .status -}}
{{- $ready := printf "httpGet: {path: /health, port: %v}" .status -}}
{{- if not .status -}}
  {{- $live = .tlsSecret | empty | ternary (printf `exec: {command: [lockstep-probe, "%v", /]}` .port) "httpGet: {path: /, port: dashboard, scheme: HTTPS}" -}}
  {{- $ready = $live | replace " /]" " /health]" | replace "path: /," "path: /health," -}}
{{- end -}}
startupProbe: { {{- $live }}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 1800}
readinessProbe: { {{- $ready }}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 2}
livenessProbe: { {{- $live }}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
{{- end -}}

{{/* Keeps the replicas of a component on different nodes and in different zones. */}}
{{- define "lockstep.spreading" -}}
{{- $root := first . -}}
{{- $component := last . -}}
{{- $selector := dict "matchLabels" (include "lockstep.selector" (list $root $component.name) | fromYaml) | toJson -}}
affinity:
  podAntiAffinity:
    {{- if $root.Values.separateNodes }}
    requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {{ $selector }}}
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {{ $selector }}}}
    {{- end }}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    labelSelector: {{ $selector }}
    {{- if gt (int $root.Values.zones) 1 }}
    minDomains: {{ $root.Values.zones }}
    whenUnsatisfiable: DoNotSchedule
    {{- else }}
    whenUnsatisfiable: ScheduleAnyway
    {{- end }}
{{- end -}}
