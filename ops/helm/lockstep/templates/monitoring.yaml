{{- if and .Values.monitoring.enabled (not .Values.search.arguments) }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "lockstep.metadata" (list . "dashboards") | nindent 2 }}
    grafana_dashboard: "1"
data:
  {{- range $path, $_ := .Files.Glob "files/*.json" }}
  lockstep-{{ base $path }}: {{ $.Files.Get $path | toJson }}
  {{- end }}
{{- if .Capabilities.APIVersions.Has "monitoring.coreos.com/v1" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "lockstep.metadata" (list . "metrics") | nindent 2 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "lockstep.selector" (list . "") | nindent 6 }}
  podMetricsEndpoints:
    {{- range $port, $instance := dict "status" "$1" "offsite" "$1-offsite" }}
    - port: {{ $port }}
      interval: 5s
      relabelings:
        - {targetLabel: job, replacement: lockstep}
        - {targetLabel: cell, replacement: {{ $.Release.Namespace }}/{{ $.Release.Name }}}
        - {targetLabel: stage, replacement: {{ $.Values.stage }}}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name], replacement: {{ quote $instance }}}
    {{- end }}
{{- range $name := list "alerts" "slo" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "lockstep.metadata" (list $ $name) | nindent 2 }}
    {{- with $.Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $.Files.Get (printf "files/%s.yml" $name) | replace "ops/runbooks" $.Values.monitoring.runbookUrl | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
