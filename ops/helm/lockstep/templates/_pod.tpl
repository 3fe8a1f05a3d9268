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
image: {{ printf "%s:%s" $root.Values.image.repository ($root.Values.image.tag | default $root.Chart.AppVersion) | quote }}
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
env:
  - {name: LOCKSTEP_CONFIG, value: /etc/lockstep/config/lockstep.conf}
  - {name: LOCKSTEP_JAVA_OPTIONS, value: {{ $component.javaOptions | quote }}}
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
  {{- if hasKey $component "principals" }}
  - {name: secrets, mountPath: /etc/lockstep/secrets, readOnly: true}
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
{{- with $component.keysSecret }}
- {name: keys, secret: {secretName: {{ . }}, defaultMode: 0440}}
{{- end }}
{{- with $component.tlsSecret }}
- {name: tls, secret: {secretName: {{ . }}, defaultMode: 0440}}
{{- end }}
{{- end -}}

{{/*
Takes a component. Liveness never depends on the quorum or the venue, because a restart restores neither. A member opens its port
only after it has replayed or copied the log, so the startup probe allows an hour.
*/}}
{{- define "lockstep.probes" -}}
{{- $live := "httpGet: {path: /health/live, port: status}" -}}
{{- $ready := "httpGet: {path: /health, port: status}" -}}
{{- if not .status -}}
  {{- $live = .tlsSecret | empty | ternary (printf `exec: {command: [lockstep-probe, "%v", /]}` .port) "httpGet: {path: /, port: dashboard, scheme: HTTPS}" -}}
  {{- $ready = $live -}}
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
