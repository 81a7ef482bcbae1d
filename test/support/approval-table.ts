/** Sets up a cell of the approval table, and describes its possible results. */

import { expect } from "vitest";
import type { ChatopsScene } from "./chatops-scene.ts";
import { approvalBy } from "./comment-facts.ts";
import { settings } from "./drive-action.ts";
import type { WholeScene } from "./whole-scene.ts";

type Scene = ChatopsScene | WholeScene;

/** `reviewers` is empty on a GitHub plan without required reviewers. */
export function configure({ repository, world }: Scene, change: string, reviewers: readonly string[]): void {
  const text = String(repository.objects.files(repository.branches.get("main") ?? "")[settings]?.content);
  const line = `    approvals: { change: ${change} }\n`;
  world.push(repository, "main", { [settings]: text.replace(/( {4}approvals.*\n)?(?= {4}environment:)/, line) });
  world.addEnvironment(repository, "talos-main", { reviewers: reviewers.map((login) => world.addUser(login)) });
}

const countReboots = ({ cluster }: Scene) => cluster.writes().filter(({ method }) => method.includes("Reboot")).length;

/** Returns a function that tells what happened since this call. */
export function watch(scene: Scene) {
  const [reboots, comments] = [countReboots(scene), scene.issue.comments.length];
  return () => ({
    reboots: countReboots(scene) - reboots,
    // The bot and the action comment independently, so either may be last.
    comment: scene.issue.comments.slice(comments).findLast(({ user }) => user.login === "github-actions[bot]")?.body,
  });
}

export const approvedBy = (login: string) => ({
  reboots: 1,
  comment: expect.stringContaining(approvalBy(login)),
});
export const started = { reboots: 1, comment: expect.not.stringMatching(/\*\*(bob|carol)\*\*/) };
export const refused = (code: string) => ({ reboots: 0, comment: expect.stringContaining(code) });
export const reboot = "reboot talos-m02";
export const shutdown = "shutdown talos-m03 --confirm talos-m03";
export const speed = 200;
