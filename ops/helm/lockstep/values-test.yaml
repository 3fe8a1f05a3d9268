# One zone and two small nodes, so two members share a node. Matches ops/terraform/profiles/test.json.
stage: test
zones: 1
separateNodes: false
logFormat: json
