/** The rows and states of an operation. Markdown and the terminal only format them. */

import type { SafeText } from "../../diff/redaction/redact-data.ts";
import type { NodeState } from "../../operations/state/operation.ts";
import { roleText } from "../../shared/plain-text.ts";
import type { Badge } from "../text/terminal.ts";
import type { OperationPlanView } from "./operation-plan.ts";

export interface OrderRow {
  readonly position: string;
  readonly name: SafeText;
  readonly role: string;
  readonly summary: SafeText;
  readonly style: Omit<Badge, "text">;
}

/** Lists what happens to each node, in execution order. */
export function orderRows({ nodes }: OperationPlanView): readonly OrderRow[] {
  return nodes.map((node) => ({
    position: positionAmong(node, nodes),
    name: node.name,
    role: roleText(node.role),
    summary: node.summary,
    style: actionStyle(node),
  }));
}

/** A planned node or stage. */
interface Action {
  readonly unchanged: boolean;
  readonly disruptive?: boolean;
}

/** Numbers the actions that change something, from 1. The others get a dash. */
export function positionAmong(action: Action, all: readonly Action[]): string {
  if (action.unchanged) return "–";

  const changing = all.filter(({ unchanged }) => !unchanged);
  return String(changing.indexOf(action) + 1);
}

/** Chooses the icon and the color by how disruptive the action is. */
export function actionStyle({ unchanged, disruptive }: Action): OrderRow["style"] {
  if (unchanged) return { icon: "🟢", color: "dim" };
  if (disruptive) return { icon: "🔁", color: "yellow" };
  return { icon: "🟡" };
}

/** How the state of a node is shown. `sign` is one column wide, for the live view. */
export const nodeStates: Readonly<Record<NodeState, Badge & { readonly sign: string }>> = {
  waiting: { icon: "⏳", sign: "·", text: "waiting", color: "dim" },
  running: { icon: "🔄", sign: "▸", text: "running", color: "cyan" },
  done: { icon: "✅", sign: "✓", text: "done", color: "green" },
  unchanged: { icon: "🟢", sign: "✓", text: "nothing to do", color: "green" },
  failed: { icon: "❌", sign: "✗", text: "failed", color: "red" },
  reverted: { icon: "↩️", sign: "↩", text: "rolled back", color: "yellow" },
  "keeps-bad-change": { icon: "⚠️", sign: "!", text: "not rolled back", color: "red" },
  "not-started": { icon: "⬜", sign: "·", text: "not started", color: "yellow" },
  "partly-done": { icon: "🌓", sign: "◐", text: "partly done", color: "yellow" },
  "handed-over": { icon: "🤝", sign: "→", text: "left for another runner", color: "yellow" },
};
