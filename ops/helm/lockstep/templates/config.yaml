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
    deployment.create-before = {{ .Values.cell.createBefore | default (ternary $inOneHour "" .Release.IsInstall) | quote }}
    {{- include "lockstep.deployment" . | nindent 4 }}
  kafka.properties: {{ .Values.connect.kafkaProperties | quote }}
{{- end }}
