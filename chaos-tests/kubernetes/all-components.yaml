# Enables every optional part of the chart, for validation. Nothing connects to these addresses.
cell: {identity: "00000000c0ffee01"}
zookeeper: zookeeper-0:2181,zookeeper-1:2181
storage: {className: fast, provisioner: example.com/csi}
edge: {tlsSecret: tls, nodePort: 30130}
strategiesConfigMap: strategies
risk: {enabled: true}
connect:
  kafka: broker:9092
  redis: redis://cache
  traces: {endpoint: "http://collector:4318/v1/traces"}
backup: {keysSecret: s3}
offsite: {url: "s3://bucket/cell", endpoint: "http://minio:9000"}
runner: {pythonImage: "python:3", keysSecret: runner}
calc: {pythonImage: "python:3", worker: /app/model.py}
