apiVersion: v2
name: lockstep
description: A cell of Lockstep, a deterministic, replicated trading engine
type: application
version: 0.7.0
appVersion: "0.7.0"
kubeVersion: ">=1.31.0-0"
