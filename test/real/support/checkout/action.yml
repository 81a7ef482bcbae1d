name: Stand-in for actions/checkout
description: Waits until the simulated GitHub lets the job start, then copies talos-chatops from a local folder.

inputs:
  # act has no `job.workflow_repository` and `job.workflow_sha`, so these two are ignored.
  repository: { description: Ignored }
  ref: { description: Ignored }
  persist-credentials: { description: Ignored }
  path: { description: Where to put the files }
  sparse-checkout: { description: The folder to copy in addition to action.yml }

runs:
  using: composite
  steps:
    - shell: bash
      env:
        TARGET: ${{ inputs.path }}
        FOLDER: ${{ inputs.sparse-checkout }}
      # act derives ImageOS from the job's `runs-on`.
      run: |
        mkfifo "$RUNNER_TEMP/answer"
        echo "may-start|$ImageOS|$JOB_ENVIRONMENT|$RUNNER_TEMP/answer"
        read -r answer < "$RUNNER_TEMP/answer"
        test "$answer" = yes

        mkdir -p "$TARGET/$FOLDER"
        cp "$PUBLISHED/action.yml" "$TARGET"
        cp -R "$PUBLISHED/$FOLDER/." "$TARGET/$FOLDER"
