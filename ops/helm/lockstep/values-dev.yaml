# Two zones: the loss of the one with two members stops the cell. Matches ops/terraform/profiles/dev.json.
stage: dev
zones: 2
logFormat: json
monitoring: {enabled: true}
member: {volume: 20Gi}
backup: {enabled: true, volume: 20Gi}
