import type { CommandProblemCode } from "../../src/chatops/parsed-command.ts";
import type { ErrorCode } from "../../src/shared/errors.ts";

type Explanations<Code extends string> = Readonly<Record<Code, readonly [cause: string, fix: string]>>;

/** The type requires a row for each code in these unions. The other rows are reasons that are reported, but never thrown. */
export const errorCodes: Explanations<ErrorCode | CommandProblemCode> & Explanations<string> = {
  already_decided: [
    "The plan is already approved or rejected.",
    "Comment the command again if you need a new decision.",
  ],
  approval_missing: [
    "The plan has no valid approval, or was rejected.",
    "Comment the command again, and ask an approver.",
  ],
  approval_unavailable: [
    "[Nobody can approve](../internals/security.md#who-has-to-approve) the command.",
    "Add required reviewers, change `approvals`, or use the CLI.",
  ],
  argument_missing: ["The command needs another argument.", "Add it. See [Commands](commands.md)."],
  argument_surplus: ["The command has too many arguments.", "Put other text on its own line."],
  bug: ["talos-chatops has a bug.", "Check the nodes with `status`, and open an issue."],
  branch_outdated: [
    "The pull request is missing config changes from the default branch, so its plan doesn't show what a merge would do, and a command could undo them.",
    "Update the branch, read the new plan and repeat the command.",
  ],
  canary_failed: [
    "A node failed after the change and was [rolled back](../concepts.md#rollback). No further node was changed.",
    "Fix or revert the commit, then run `sync`.",
  ],
  canary_not_reverted: [
    "A node failed after the change, and the rollback didn't fix it.",
    "If the report says that the node still has the problem after the rollback, fix that problem. Otherwise revert the commit. Then run `sync`.",
  ],
  cancelled: ["A user or GitHub stopped the command.", "Run `continue` to resume with the remaining nodes."],
  cluster_unknown: [
    "The cluster isn't in the settings, or there are several to choose from.",
    "Select a cluster with `--cluster`.",
  ],
  command_invalid: ["The command can't be used as written.", "Compare it with [Commands](commands.md)."],
  command_misplaced: ["The command isn't at the start of its comment.", "Post it as the first line of a new comment."],
  command_unknown: ["The command doesn't exist.", "Comment `/talos help`."],
  comment_changed: ["The command's comment was edited or deleted.", "Post a new comment."],
  config_invalid: ["A rendered config isn't valid.", "Run `validate`, and fix the reported line."],
  config_rejected: ["A node rejected the config.", "Fix the config, then run the command again."],
  configs_missing: [
    "The command needs machine configs, but the settings have only versions.",
    "Use the tool that builds your configs, or add `config` to the settings.",
  ],
  confirmation_missing: [
    "The command wasn't confirmed.",
    "Add `--confirm <name>` to a destructive command. In a script, add `--yes`.",
  ],
  confirmation_wrong: [
    "`--confirm` doesn't match the name of the command's target.",
    "Check the target, and repeat its name.",
  ],
  credential_invalid: [
    "A certificate or key was rejected.",
    "Run `doctor`, and renew the credential that it reports as invalid.",
  ],
  drain_blocked: [
    "A drain made no progress: a disruption budget blocks a pod, a pod doesn't terminate, or a volume stays mounted.",
    "Fix the pod or volume listed in the error message, as its hint describes.",
  ],
  factory_failed: [
    "A request to the Image Factory or a registry failed.",
    "Check the image and the setting `factory`, then try again.",
  ],
  file_missing: ["A file doesn't exist or can't be read.", "Correct the path, or commit the file."],
  file_too_large: ["A file on GitHub is larger than 1 MiB.", "Split it into smaller files."],
  flag_conflict: ["The flags can't be used in this combination.", "Follow the hint, or see [Commands](commands.md)."],
  text_misplaced: [
    "A command's paragraph has other text, or the next paragraph has a flag.",
    "Post the whole command on one line, and put other text below a blank line.",
  ],
  flag_repeated: ["A flag is specified twice.", "Remove the duplicate."],
  flag_unknown: ["The command doesn't have this flag.", "Look up its flags in [Commands](commands.md)."],
  format_newer: [
    "A newer release of talos-chatops stored a record that this release can't read.",
    "Upgrade the action and the CLI. See [Update](../guides/action.md#update).",
  ],
  fork_refused: [
    "The pull request comes from a fork.",
    "Review the change, and push it to a branch of this repository.",
  ],
  waiting: [
    "The operation paused after waiting too long for a check, a drain or a node.",
    "Run `continue` once the cause is resolved. After a merge, the next scheduled run resumes automatically.",
  ],
  gate_refused: ["A built-in check failed.", "Look up its code in [Built-in checks](gates.md)."],
  github_failed: [
    "A call to GitHub failed.",
    "Read GitHub's reason in the message. If a permission is missing, add it to the [token's permissions](action-reference.md#token-permissions).",
  ],
  head_moved: [
    "The branch was pushed in the same second as the comment or later, or its head isn't the commit that you specified.",
    "Review the new commits, then comment again.",
  ],
  helmfile_failed: ["helmfile or one of its hooks failed.", "Read its log, fix the cause, and run `bootstrap` again."],
  helmfile_invalid: [
    "A helmfile can't be planned.",
    "Fix the reported line. See the [rules for helmfiles](../guides/bootstrap.md#helmfiles).",
  ],
  input_invalid: [
    "An option, an action input or the triggering event is invalid.",
    "Correct the value shown in the error message.",
  ],
  internal: ["The CLI has a bug.", "Open an issue. `--verbose` adds a stack trace, which can contain secrets."],
  interrupted: ["The job was killed during an operation.", "Run `continue`."],
  issues_disabled: [
    "Action is required, but it can't be reported on the dashboard because Issues are disabled.",
    "Enable Issues in the repository settings. Until then, read the run's summary, and start commands with *Run workflow*.",
  ],
  job_failed: [
    "A [Job before or after the operation](../guides/checks.md#when-a-hook-fails) failed.",
    "Fix the error shown in the Job's log, then run `continue`.",
  ],
  kubernetes_failed: ["A Kubernetes API call failed.", "Fix the reported problem, then run `continue`."],
  kubernetes_unreachable: ["The Kubernetes API is unreachable.", "Check access to port 6443, and run `etcd status`."],
  label_refused: ["This command can't be run with a label.", "Use a comment."],
  layout_unknown: [
    "It isn't clear which files make up each node's config, or `setup` found an error in one of them.",
    "Fix the files that the error lists. Otherwise, write or complete the [settings](settings.md) manually.",
  ],
  line_too_long: ["The command's line is too long.", "Select nodes with a glob or a group."],
  lock_held: [
    "A user or another operation holds [the lock](../concepts.md#lock).",
    "Run `status` to see who holds it. Wait, or run `unlock`.",
  ],
  node_busy: ["The node is still busy, for example because it is booting.", "Wait, then try again."],
  node_failed: ["A step failed on a node.", "Check the node, then run `continue`."],
  install_failed: [
    "Talos' installer failed, possibly after it had selected the new version for the next boot.",
    "Fix the cause, then run the command again with `--allow lose-fallback`.",
  ],
  rollback_failed: [
    "The node's other boot entry is gone, or doesn't boot.",
    "Run `upgrade` with the version that you need.",
  ],
  node_rolled_back: [
    "The node came back with its old Talos version.",
    "Check the node's console and logs before you try again.",
  ],
  node_timeout: [
    "The node didn't become healthy in time.",
    "Check the node's console, then run `continue`. If it hangs in kexec, change the [reboot mode](../internals/operations.md#reboot-mode).",
  ],
  node_unknown: ["No node matches the name.", "List the nodes with `status`."],
  nothing_to_continue: ["There is no unfinished operation.", "Check the nodes with `status`."],
  nothing_to_decide: [
    "No matching plan was waiting for approval by comment.",
    "Repeat the original command, and copy the approval line from its job summary.",
  ],
  operation_refused: [
    "The step isn't safe or possible in the cluster's current state.",
    "Fix the reported problem, then run the command again.",
  ],
  operation_unsupported: [
    "The command isn't available here, for example on GitHub.",
    "Use the alternative in the hint.",
  ],
  patch_failed: [
    "A patch can't be merged into the config.",
    "Fix the reported line, and check the result with `render`.",
  ],
  permission_denied: [
    "The requester, the approver or a credential is missing a required permission.",
    "Ask a repository admin. User access is configured under [`permissions`](settings.md#permissions).",
  ],
  plan_unseen: [
    "The job summary can't show the plan in full.",
    "Select fewer nodes, split the change, or use the CLI.",
  ],
  plan_changed: [
    "The commit, nodes, configs, images or settings differ from the approved plan.",
    "Run the command again, and review the new plan.",
  ],
  quote_open: ["A quote isn't closed.", "Close it on the same line."],
  ref_refused: ["The workflow run isn't on the default branch.", "Start it from the default branch."],
  request_expired: [
    "The workflow run wasn't started within 20 minutes after the comment or label.",
    "Comment the command again.",
  ],
  request_unknown: [
    "The action can't confirm that this is the first run that the bot started for the comment or label.",
    "Follow the hint, and post the command in a new comment.",
  ],
  rerun_refused: [
    "The run was started with *Re-run jobs*.",
    "Post a new comment. For the run of a push or merge, comment `/talos sync`.",
  ],
  schematic_invalid: ["The schematic isn't valid.", "Fix the reported file, and check it with `schematic`."],
  secret_missing: [
    "A reference has no usable value.",
    "Add the secret to its store, or correct the [reference](../guides/secrets.md).",
  ],
  notification_failed: [
    "A [notification](../guides/notifications.md) wasn't delivered. This never stops an operation.",
    "Fix the reported problem, then run `talos-chatops doctor --notify`.",
  ],
  runner_lost: [
    "No runner picked up an approved operation, or the runner crashed before reporting a result.",
    "Bring the runner back online. Then run `continue`, or repeat the command if nothing was changed.",
  ],
  secret_store_unreachable: [
    "A secret store is unreachable, or its program isn't installed.",
    "Check its address, or [install its program](../guides/secrets.md#install-a-program-on-the-runner).",
  ],
  secret_store_failed: [
    "A secret store can't be read.",
    "Check its [settings and credentials](../guides/secrets.md#stores).",
  ],
  self_approval: ["You tried to approve the plan for your own command.", "Ask another user to approve it."],
  settings_invalid: ["The settings have an error.", "Run `validate`, and merge the fix into the default branch."],
  workflow_outdated: [
    "The workflows were generated for a different version of talos-chatops.",
    "Run `setup` with the version that the workflows now use, and merge its pull request. See [Update](../guides/action.md#update).",
  ],
  settings_missing: ["There is no settings file.", "Run `init`, and merge the file into the default branch."],
  several_operations: [
    "The operation's comment has another command that changes the cluster or is invalid.",
    "Post each operation in its own comment.",
  ],
  snapshot_invalid: ["The snapshot is incomplete or damaged.", "Take a new one, or restore an older one."],
  snapshot_key_invalid: [
    "The snapshot's private key is missing or wrong.",
    "Set `TALOS_SNAPSHOT_KEY` or `TALOS_SNAPSHOT_KEY_FILE`.",
  ],
  snapshot_refused: [
    "The snapshot can't be stored safely, for example unencrypted in a public repository.",
    "Set [a key and a destination](../guides/snapshots.md).",
  ],
  snapshot_store_failed: [
    "The snapshots' destination is full, or can't be read or written.",
    "Check its [settings and credentials](../guides/snapshots.md#choose-a-destination), or [free up space](../guides/snapshots.md#troubleshooting).",
  ],
  snapshot_unknown: ["The snapshot doesn't exist.", "List the names with `etcd snapshots`."],
  stage_timeout: [
    "A stage of `bootstrap` timed out, or is blocked by something that requires manual action.",
    "[Fix the cause](../guides/bootstrap.md#troubleshooting), then run it again.",
  ],
  superseded: ["A new commit paused an automatic sync.", "Wait for [the next run](../guides/sync.md#the-schedule)."],
  time_limit: [
    "The operation paused before its job's time limit.",
    "Wait for [the next run](../guides/fleets.md#long-running-operations).",
  ],
  next_run_missing: [
    "The operation paused before its job's time limit, and couldn't start the next run.",
    "Fix the reported problem, then run `continue`.",
  ],
  talosconfig_invalid: [
    "The talosconfig is missing or malformed, or doesn't contain the context.",
    "Check `TALOSCONFIG` and the setting `context`.",
  ],
  template_invalid: ["A template has an error.", "Fix the reported line, then run `validate`."],
  diff_too_large: [
    "A diff exceeded its [time or memory limit](action-reference.md#size-of-a-diff).",
    "Look for a very large or unusual file in the changes, split the pull request, or select fewer nodes.",
  ],
  template_limit: [
    "A template exceeds a [limit](templates.md#limits).",
    "Look for a runaway loop, or a value that keeps growing.",
  ],
  template_unsupported: [
    "A template uses an unsupported feature.",
    "Use the supported [Jinja](templates.md#supported-features) or [Go templates](templates.md#go-templates).",
  ],
  timeout: [
    "A call or step took too long. It may still have taken effect.",
    "Check the nodes with `status`, then run `continue` or try again.",
  ],
  too_many_requests: ["You sent the bot [too many commands](bot.md#limits).", "Wait ten minutes."],
  unreachable: ["A node is unreachable.", "Check its power, the talosconfig's endpoints, and access to port 50000."],
  value_invalid: ["An argument or a flag has an invalid value.", "Use the form that the message shows."],
  value_missing: ["A flag has no value.", "Write the value after the flag."],
  version_invalid: [
    "A version in Git is missing, ambiguous or malformed.",
    "Fix the reported line, or the setting `versions`.",
  ],
};
