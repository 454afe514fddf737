- id: supportable
  name: check vendor support
  description: Checks each changed deployment file against its vendors' support policies. Skips Kubernetes manifests of the same name.
  entry: supportable check --each --skip-unrelated
  args: [--require, limited, --accept-assumptions]
  language: python
  files: (^|/)(deployment|[^/]*\.deployment)\.(ya?ml|json)$
  require_serial: true
