{{- if .Values.networkPolicy.enabled }}
{{- $components := include "lockstep.workloads" . | fromYaml }}
{{- $release := include "lockstep.selector" (list . "") | fromYaml }}
{{- $cell := list (dict "podSelector" (dict "matchLabels" $release)) | toJson }}
# The processes reach each other on any port, because Aeron also uses ephemeral ones. All else is denied, except DNS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "lockstep.metadata" (list . "cell") | nindent 2 }}
spec:
  podSelector: {matchLabels: {{ toJson $release }}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: {{ $cell }}
  egress:
    - to: {{ $cell }}
    - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
      ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
    {{- with .Values.secrets.vault.address }}
    - ports: [{port: {{ include "lockstep.port" . }}}]
    {{- end }}
    {{- range regexFindAll ":[0-9]+" .Values.zookeeper -1 | uniq }}
    - ports: [{port: {{ trimPrefix ":" . }}}]
    {{- end }}
    {{- range .Values.networkPolicy.extraEgress }}
    - {{ toJson . }}
    {{- end }}
{{- range $name, $component := $components }}
{{- $isScraped := and $component.status $.Values.networkPolicy.monitoringFrom }}
{{- if or $isScraped $component.tlsSecret $component.egressPorts }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "lockstep.metadata" (list $ $name) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "lockstep.selector" (list $ $name) | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- if $isScraped }}
  ingress:
    - from: {{ toJson $.Values.networkPolicy.monitoringFrom }}
      ports: [{port: {{ $component.status }}}{{ if eq $name "backup" }}, {port: 20170}{{ end }}]
  {{- else if $component.tlsSecret }}
  ingress:
    - ports: [{port: {{ $component.port }}}]
  {{- end }}
  {{- with $component.egressPorts }}
  egress:
    - ports:
        {{- range uniq . }}
        - port: {{ . }}
        {{- end }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
