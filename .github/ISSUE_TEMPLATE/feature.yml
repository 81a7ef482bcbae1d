name: Feature or layout
description: You miss a feature, or talos-chatops can't read your repository.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What do you want to do?
    validations: { required: true }
  - type: textarea
    id: today
    attributes:
      label: How do you do it today?
      description: Link to your repository if it is public. Otherwise, paste the recipe or script without secrets.
