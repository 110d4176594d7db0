- id: drydock-validate
  name: Drydock scenarios are valid
  entry: drydock validate
  language: script
  files: (^|/)scenarios?/.*\.ya?ml$
  require_serial: true
- id: drydock-compose
  name: Compose files can be deployed
  entry: scenarios/cli/src/main/sh/pre-commit.sh compose
  language: script
  files: (^|/)(docker-)?compose(\.[^/]*)?\.ya?ml$
  require_serial: true
- id: drydock-manifests
  name: Kubernetes manifests can be deployed
  entry: scenarios/cli/src/main/sh/pre-commit.sh manifests
  language: script
  files: (^|/)(k8s|kubernetes|manifests)/.*\.ya?ml$
  require_serial: true
