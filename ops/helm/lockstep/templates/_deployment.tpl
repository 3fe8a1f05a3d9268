{{/* The deployment file that all processes read, without `create-before`, which changes with each rendering. */}}
{{- define "lockstep.deployment" -}}
{{- $values := .Values -}}
{{- $addresses := dict -}}
{{- range $name, $component := include "lockstep.components" . | fromYaml -}}
  {{- $byNumber := dict -}}
  {{- range $number := untilStep (int $component.first) (int (add $component.first $component.replicas)) 1 -}}
    {{- $_ := set $byNumber (toString $number) (printf "%s-%d.%s:%v" (include "lockstep.name" (list $ $name)) $number (include "lockstep.domain" (list $ $name)) $component.port) -}}
  {{- end -}}
  {{- $_ := set $addresses $name $byNumber -}}
{{- end -}}
deployment {
  name = {{ .Release.Name | quote }}
  cell-identity = {{ $values.cell.identity | quote }}
  data-dir = "/var/lib/lockstep"
  {{- if $values.secrets.vault.address }}
  secrets = {{ printf "vault:%s/" $values.secrets.vault.path | quote }}${COMPONENT}"#principals"
  {{- else }}
  secrets = "/etc/lockstep/secrets"
  {{- end }}
  members = {{ values $addresses.member | sortAlpha | toJson }}
  gateways = {{ toJson $addresses.gateway }}
  feeds = {{ toJson $addresses.feed }}
  {{- if $values.botsConfigMap }}
  runners = {{ toJson $addresses.runner }}
  {{- end }}
  paper-venue = {{ dig "venue" "0" "" $addresses | quote }}
  edge = {{ dig "edge" "0" "" $addresses | quote }}
  risk = {{ $addresses.risk | default dict | toJson }}
  connectors = {{ values ($addresses.connect | default dict) | sortAlpha | toJson }}
  backup = {{ dig "backup" "0" "" $addresses | quote }}
  {{- if $values.offsite.url }}
  offsite = {{ regexReplaceAll ":[0-9]+$" (get $addresses.backup "0") ":20170" | quote }}
  {{- end }}
  zookeeper = {{ $values.zookeeper | quote }}
}
{{- range list "node" "gateway" "feed" "venue" "risk" "connect" "offsite" "runner" "calc" }}
{{ . }}.http-host = "0.0.0.0"
{{- end }}
venue.host = "0.0.0.0"
{{- range list "gateway" "feed" "edge" "risk" "connect" "runner" "calc" "operator" }}
{{ . }}.egress-host = ${POD_IP}
{{- end }}

# The pods of a StatefulSet mount the same secrets, so they share a principal.
gateway.principal = {{ first $values.gateway.principals | quote }}
feed.principal = {{ first $values.feed.principals | quote }}
risk.principal = {{ first $values.risk.principals | quote }}
operator.principal = {{ first $values.console.principals | quote }}
{{- if gt (int $values.gateway.replicas) 1 }}
gateway.on-shutdown = KEEP
{{- end }}

{{- with $values.secrets.vault.address }}
{{- range $process := list "node" "gateway" "feed" "edge" "risk" "connect" "offsite" "runner" "calc" "operator" }}
{{ $process }}.vault {
  address = {{ $values.secrets.vault.address | quote }}
  auth = kubernetes
  kubernetes { role = "{{ $.Release.Name }}-"${COMPONENT}, token-file = "/etc/lockstep/secrets/token" }
}
{{- end }}
{{- end }}

{{- if ne $values.venueEnvironment "PAPER" }}
feed.source = binance
# The default strategies are only for the paper venue.
cell.strategies = []
{{- end }}
{{- if eq $values.venueEnvironment "LIVE" }}
edge.mode = LIVE
{{- end }}
{{- if $values.edge.tlsSecret }}
edge.public-url = {{ quote $values.edge.publicUrl }}
{{- with $values.edge.trustedProxies }}
edge.trusted-proxies = {{ toJson . }}
{{- end }}
edge { host = "0.0.0.0", certificate = "/etc/lockstep/tls/tls.crt", certificate-key = "/etc/lockstep/tls/tls.key" }
{{- end }}

{{- /* Only `settings` can enable orders. The line is omitted otherwise, because earlier images reject unknown settings. */}}
{{- if contains "orders" $values.settings }}
connect.kafka.orders.require-authentication = true
{{- end }}
{{- with $values.connect.kafka }}
connect.kafka { bootstrap-servers = {{ quote . }}, properties-file = "/etc/lockstep/config/kafka.properties" }
{{- end }}
{{- with $values.connect.postgres }}
connect.postgres.url = {{ quote . }}
{{- if $values.connect.keysSecret }}
connect.postgres.password = "file:/etc/lockstep/keys/postgres-password"
{{- end }}
{{- end }}
{{- with $values.connect.redis }}
connect.redis.url = {{ quote . }}
{{- end }}
{{- with $values.connect.traces.endpoint }}
connect.traces { endpoint = {{ quote . }}, sample-rate = {{ $values.connect.traces.sampleRate }} }
{{- end }}

{{- $marker := "# The safe defaults of a new cell." }}
{{- $installed := dig "data" "lockstep.conf" "" (lookup "v1" "ConfigMap" .Release.Namespace (include "lockstep.name" (list . "config"))) }}
{{- if eq (toString $values.safeDefaults) "auto" | ternary (or .Release.IsInstall (contains $marker $installed)) $values.safeDefaults }}
{{ $marker }}
{{ .Files.Get "files/safe-defaults.conf" }}
{{- end }}

{{- with $values.offsite }}
{{- if .url }}
offsite { url = {{ quote .url }}, region = {{ quote .region }}, endpoint = {{ quote .endpoint }} }
{{- if $values.backup.keysSecret }}
offsite { access-key = "file:/etc/lockstep/keys/access-key", secret-key = "file:/etc/lockstep/keys/secret-key" }
{{- end }}
{{- end }}
{{- end }}

{{ $values.settings }}

# The risk service reads the gateways' settings from this file, and must see the same venue as they do.
gateway.venue-environment = {{ $values.venueEnvironment }}
{{- end -}}
