{{- if and .Values.storage.provisioner (not .Values.search.arguments) }}
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {{ required "storage.provisioner requires storage.className" .Values.storage.className }}
provisioner: {{ .Values.storage.provisioner }}
parameters: {{ toJson .Values.storage.parameters }}
reclaimPolicy: Retain
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
{{- end }}
