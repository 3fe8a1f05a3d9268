# Production for a two-person firm: three nodes with 2 cores and 8 GiB, which need no zone labels. Matches ops/terraform/profiles/small.json.
stage: prod
zones: 1
monitoring: {enabled: true}
member: {volume: 50Gi}
gateway: {replicas: 2}
feed: {replicas: 2}
backup: {enabled: true, volume: 50Gi}
