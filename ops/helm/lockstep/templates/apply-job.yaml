{{- /* Only on paper and only once: applying the cell starts strategies, and overwrites what operators have changed. */}}
{{- $components := include "lockstep.workloads" . | fromYaml }}
{{- if $components.venue }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "lockstep.metadata" (list . "apply") | nindent 2 }}
  annotations:
    helm.sh/hook: post-install
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 6
  template:
    metadata:
      labels:
        {{- include "lockstep.selector" (list . "apply") | nindent 8 }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ include "lockstep.name" (list . "console") }}
      {{- include "lockstep.pod" (list . $components.console) | nindent 6 }}
      containers:
        - name: lockstep
          {{- include "lockstep.process" (list . $components.console) | nindent 10 }}
          args: [command, --set=timeout=60s, apply, --if-new]
      volumes:
        {{- include "lockstep.volumes" (list . $components.console) | nindent 8 }}
{{- end }}
