name: Bug
description: The operator, a command or a page of the manual is wrong.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Do not report a vulnerability here. SECURITY.md says how to report it in private.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: Say first if data was lost, or if a status claimed something that was not true.
    validations: {required: true}
  - type: textarea
    id: steps
    attributes:
      label: How can we see it?
      description: The manifests and commands, without passwords and keys.
    validations: {required: true}
  - type: textarea
    id: versions
    attributes:
      label: Versions
      value: |
        Operator (version or commit):
        Installed with (Helm, Kustomize, Argo CD):
        Elasticsearch:
        Kubernetes and its provider:
    validations: {required: true}
  - type: textarea
    id: report
    attributes:
      label: Report
      description: >-
        Paste the output of `kubectl shardwright why NAME`, or attach the archive of `kubectl shardwright report NAME`.
        The archive has no values of Secrets, but it has names and logs. Read it before you publish it.
