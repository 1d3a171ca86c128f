name: Feature
description: A task is not possible, or is too hard.
labels: [enhancement]
body:
  - type: textarea
    id: task
    attributes:
      label: What do you want to do, and why?
    validations: {required: true}
  - type: textarea
    id: today
    attributes:
      label: How do you do it today?
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: If you have one, show the manifest or the command that you would like to write.
