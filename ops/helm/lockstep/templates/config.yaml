{{- if not .Values.search.arguments }}
{{- if not .Values.cell.identity }}
  {{- fail "cell.identity is required: put the output of `openssl rand -hex 8` into your values file, in quotes" }}
{{- end }}
{{- if eq .Values.venueEnvironment "LIVE" }}
  {{- if ne .Values.stage "prod" }}
    {{- fail (printf "venueEnvironment LIVE requires stage prod, but stage is %s: use PAPER or TESTNET" .Values.stage) }}
  {{- else if not .Values.tradeRealMoney }}
    {{- fail "venueEnvironment LIVE trades real money: confirm it with tradeRealMoney: true" }}
  {{- end }}
{{- end }}
{{- if and (ne .Values.stage "prod") (regexMatch `testnet"?\s*[.{:=]` .Values.settings) }}
  {{- fail (printf "only stage prod may change the testnet endpoints, which could then be live ones, but stage is %s: remove them from settings" .Values.stage) }}
{{- end }}
{{- if and .Values.runner.pythonImage .Values.botsConfigMap }}
  {{- fail "botsConfigMap and runner.pythonImage cannot be combined: to add libraries, build an image from Lockstep's" }}
{{- end }}
{{- if and .Values.runner.pythonImage (not (and .Values.edge.enabled .Values.edge.tlsSecret)) }}
  {{- fail "a runner connects to the edge over TLS: enable the edge, and set edge.tlsSecret" }}
{{- end }}
{{- if and .Values.runner.pythonImage (not .Values.runner.keysSecret) }}
  {{- fail "runner.keysSecret must name a Secret with the keys api-key and ca.crt" }}
{{- end }}
{{- if ne (empty .Values.calc.pythonImage) (empty .Values.calc.worker) }}
  {{- fail "calc requires both calc.pythonImage and calc.worker, the path of the Python file in that image" }}
{{- end }}
{{- if gt (len .Release.Name) 40 }}
  {{- fail (printf "the release name must have at most 40 characters, but is %s" .Release.Name) }}
{{- end }}
{{- $inOneHour := dateInZone "2006-01-02T15:04:05Z" (dateModify "1h" now) "UTC" }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "lockstep.metadata" (list . "config") | nindent 2 }}
data:
  lockstep.conf: |
    deployment.create-before = {{ .Values.cell.createBefore | default (ternary $inOneHour "" (and .Release.IsInstall (not .Values.offsite.restore))) | quote }}
    {{- include "lockstep.deployment" . | nindent 4 }}
  kafka.properties: {{ .Values.connect.kafkaProperties | quote }}
{{- end }}
