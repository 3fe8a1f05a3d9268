{{- $search := .Values.search }}
{{- if $search.arguments }}
{{- $directory := printf "searches/%s" .Release.Name }}
{{- range $name := list "parts" "merge" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "lockstep.metadata" (list $ $name) | nindent 2 }}
spec:
  activeDeadlineSeconds: {{ int $search.timeoutSeconds }}
  {{- if eq $name "parts" }}
  completionMode: Indexed
  completions: {{ $search.parts }}
  parallelism: {{ $search.parts }}
  {{- end }}
  podFailurePolicy:
    rules:
      # A reclaimed spot node does not count as a failure, and invalid arguments are not retried.
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
      - {action: FailJob, onExitCodes: {operator: In, values: [2]}}
  template:
    metadata:
      labels:
        {{- include "lockstep.selector" (list $ $name) | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "lockstep.pod" (list $ $search) | nindent 6 }}
      containers:
        - name: lockstep
          {{- if eq $name "parts" }}
          {{- include "lockstep.container" (list $ $search) | nindent 10 }}
          {{- else }}
          {{- include "lockstep.container" (list $ (dict "resources" (dict "limits" (pick ($search.resources.limits | default dict) "memory")))) | nindent 10 }}
          {{- end }}
          env:
            - {name: LOCKSTEP_JAVA_OPTIONS, value: {{ $search.javaOptions | quote }}}
            - {name: DIRECTORY, value: {{ $directory }}}
            - {name: PARTS, value: {{ $search.parts | quote }}}
          command:
            - bash
            - -ec
            {{- if eq $name "parts" }}
            - |
              exec lockstep backtest "$@" --part "$JOB_COMPLETION_INDEX/$PARTS" --parts-dir "$DIRECTORY/parts"
            {{- else }}
            - |
              for ((part = 0; part < PARTS; part++)); do
                until [ -e "$DIRECTORY/parts/part-$part-of-$PARTS.json" ]; do sleep 2; done
              done
              # Exit code 1 is a result: the best combination had no fill.
              lockstep backtest "$@" --merge "$DIRECTORY/parts" --report "$DIRECTORY/report" || { code=$?; [ $code = 1 ] || exit $code; }
            {{- end }}
            - search
          args: {{ toStrings $search.arguments | toJson }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/lockstep}
            - {name: temporary, mountPath: /var/tmp}
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: {{ required "search.claim must name the volume with the market data" $search.claim }}}}
        - {name: temporary, emptyDir: {}}
{{- end }}
{{- end }}
