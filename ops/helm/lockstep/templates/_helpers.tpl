{{/*
The cell's components that are enabled, by name: their values, with these keys added.
  replicas, first   the number of pods, and the number of the first
  port              the port in the deployment file
  status            the port of /health and /metrics
  args              the arguments of the launcher
  runsEngine        whether it replays the log, and so needs the strategy jars
*/}}
{{- define "lockstep.components" -}}
{{- $values := .Values -}}
{{- $isLive := eq $values.venueEnvironment "LIVE" -}}
{{- $connect := $values.connect -}}
{{- $offsite := $values.offsite -}}
{{- $table := `
member:  {replicas: 3, port: 20000, status: 20006, runsEngine: true, args: [node, --id, $(POD_INDEX), --replace-if-empty]}
gateway: {port: 20110, status: 20110, args: [gateway, --id, $(POD_INDEX)]}
feed:    {first: 1, port: 20101, status: 20101, args: [feed, --id, $(POD_INDEX)]}
venue:   {port: 20100, status: 20102, args: [venue-simulator]}
edge:    {port: 20130, runsEngine: true, args: [edge]}
risk:    {first: 1, port: 20180, status: 20180, runsEngine: true, args: [risk, --id, $(POD_INDEX)]}
connect: {port: 20140, status: 20140, runsEngine: true, args: [connect]}
backup:  {port: 20030, status: 20036, args: [backup, --follow, --to, backup]}
runner:  {port: 20160, status: 20160, runsEngine: true, args: [bot, runner, --name, runner-$(POD_INDEX)]}
calc:    {port: 20150, status: 20150, runsEngine: true, args: [calc]}
console: {}
` | fromYaml -}}
{{- /* On the command line, so that `settings` cannot override them. */ -}}
{{- $environment := list
      (print "--set=venue-environment=" $values.venueEnvironment)
      (print "--set=live-without-flag=" $isLive)
      (print "--set=i-understand-this-trades-real-money=" $isLive) -}}
{{- if eq $values.venueEnvironment "PAPER" -}}
  {{- $venue := list . "venue" -}}
  {{- $environment = append $environment (printf "--set=venue-url=http://%s-0.%s:%v" (include "lockstep.name" $venue) (include "lockstep.domain" $venue) $table.venue.port) -}}
{{- end -}}
{{- $_ := set $table.gateway "args" (concat $table.gateway.args $environment) -}}
{{- $_ = set $table.gateway "first" $values.gateway.firstId -}}
{{- /* On the command line, because a change of the deployment file would outdate every pod. */ -}}
{{- $_ = set $table.runner "args" (concat $table.runner.args (list
      (printf "--set=edge-url=https://%s:%v" (include "lockstep.name" (list . "edge")) $table.edge.port)
      "--set=api-key=file:/etc/lockstep/keys/api-key"
      "--set=ca-file=/etc/lockstep/keys/ca.crt"
      (print "--set=principal=" (first $values.runner.principals)))) -}}
{{- if $values.botsConfigMap -}}
  {{- $_ = mergeOverwrite $table.runner (dict "first" 1 "args" (list "bot" "runner" "--id" "$(POD_INDEX)") "principals" (list "bots")) -}}
  {{- $_ = set $table.console "botsConfigMap" $values.botsConfigMap -}}
{{- end -}}
{{- $_ = set $table.calc "args" (append $table.calc.args (print "--worker=" $values.calc.worker)) -}}
{{- /* The connector and the backup may reach the servers that the values name. */ -}}
{{- range $name, $url := dict "connect" $connect.traces.endpoint "backup" $offsite.endpoint -}}
  {{- if $url -}}
    {{- $_ := set (get $table $name) "egressPorts" (append ((get $values $name).egressPorts | default list) (include "lockstep.port" $url | int)) -}}
  {{- end -}}
{{- end -}}
{{- $enabled := dict
      "venue" (eq $values.venueEnvironment "PAPER")
      "edge" $values.edge.enabled
      "risk" $values.risk.enabled
      "connect" (or $connect.enabled $connect.kafka $connect.postgres $connect.redis $connect.traces.endpoint)
      "backup" (or $values.backup.enabled $offsite.url)
      "runner" (or $values.runner.pythonImage $values.botsConfigMap)
      "calc" $values.calc.pythonImage -}}
{{- $components := dict -}}
{{- range $name, $fixed := $table -}}
  {{- if and (not $values.search.arguments) (dig $name true $enabled) -}}
    {{- $_ := set $components $name (merge $fixed (get $values $name) (dict "name" $name "replicas" 1 "first" 0)) -}}
  {{- end -}}
{{- end -}}
{{- toYaml $components -}}
{{- end -}}

{{/* The components that have pods. During a restore these are only the members, which are idle and have the backup's access to S3. */}}
{{- define "lockstep.workloads" -}}
{{- $components := include "lockstep.components" . | fromYaml -}}
{{- if and .Values.offsite.restore $components -}}
  {{- $_ := required "offsite.restore requires offsite.url, the bucket and prefix of the copy" .Values.offsite.url -}}
  {{- $components = dict "member" (merge (pick $components.backup "keysSecret" "egressPorts" "env" "serviceAccountAnnotations") (omit $components.member "args" "status")) -}}
{{- end -}}
{{- toYaml $components -}}
{{- end -}}

{{/* Takes a URL. */}}
{{- define "lockstep.port" -}}
{{- $url := urlParse . -}}
{{ regexFind ":[0-9]+$" $url.host | trimPrefix ":" | default (eq $url.scheme "https" | ternary 443 80) }}
{{- end -}}

{{/* The templates below take a list: the root context and a component's name. */}}

{{- define "lockstep.name" -}}
{{ (first .).Release.Name }}-{{ index . 1 }}
{{- end -}}

{{- define "lockstep.selector" -}}
app.kubernetes.io/name: lockstep
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- with index . 1 }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end -}}

{{- define "lockstep.metadata" -}}
name: {{ include "lockstep.name" . }}
namespace: {{ (first .).Release.Namespace }}
labels:
  {{- include "lockstep.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ (first .).Release.Service }}
{{- end -}}

{{/* The domain of a component's pods. Aeron sends UDP to pods directly, never through a Service's virtual address. */}}
{{- define "lockstep.domain" -}}
{{ include "lockstep.name" . }}.{{ (first .).Release.Namespace }}.svc.{{ (first .).Values.clusterDomain }}
{{- end -}}
