name: Bug
description: A command failed, or a plan was wrong.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >
        If a secret was shown or an approval was bypassed, use *Security → Report a vulnerability* instead.
        If your cluster is down, read `docs/guides/recovery.md` first.
  - type: textarea
    id: what
    attributes:
      label: What happened?
      description: Name the command, what you expected, and the state of the nodes now.
    validations: { required: true }
  - type: dropdown
    id: where
    attributes:
      label: Where did it run?
      options: [CLI, Action, Action with the bot, Playground]
    validations: { required: true }
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The commit or version of talos-chatops, and your Talos and Kubernetes versions.
    validations: { required: true }
  - type: textarea
    id: output
    attributes:
      label: Output and settings
      description: Pass each log and config through `talos-chatops redact` separately. Never paste a talosconfig.
      render: text
  - type: checkboxes
    id: secrets
    attributes:
      label: Secrets
      options:
        - label: I have read what I pasted, and it contains no secrets.
          required: true
