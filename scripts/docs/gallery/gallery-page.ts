/** Generates docs/messages.md, which shows the messages of a normal month. */

import { readFileSync } from "node:fs";
import { bodyOf, titleOf } from "../../../src/adapters/notifications/format-message.ts";
import { codeBlock } from "../../../src/report/text/markdown.ts";
import * as examples from "./examples.ts";

type Section = readonly [title: string, introduction: string, run: () => examples.Example | Promise<examples.Example>];

const sections: readonly Section[] = [
  ["Diff", "When a pull request changes your Talos files, a comment shows how the nodes would change.", examples.diff],
  ["Plan", "If the cluster has reviewers, a command replies with a plan and waits for approval.", examples.plan],
  [
    "Progress",
    "Once the operation starts, the same comment shows the progress of each node. Results also have the list of steps, which the other examples leave out.",
    examples.running,
  ],
  [
    "Success",
    "The comment ends with the result. Notifications about successful operations are optional.",
    examples.succeeded,
  ],
  [
    "Scheduled",
    "If you have a maintenance window, a sync that reboots nodes waits for the window to open.",
    examples.scheduled,
  ],
  [
    "Paused",
    "If your storage or a health check doesn't recover, the operation pauses before it changes the next node.",
    examples.paused,
  ],
  [
    "Failed",
    "If a node doesn't come back, the operation stops and leaves the remaining nodes unchanged.",
    examples.failed,
  ],
  ["Rolled back", "If a change makes a node unhealthy, the node is rolled back automatically.", examples.rolledBack],
  ["Aborted", "`/talos abort` stops the operation after the current node. No notification is sent.", examples.aborted],
  ["Drift", "If the nightly drift check finds a manual change, it comments on the dashboard issue.", examples.drift],
  [
    "Dashboard",
    "Each cluster has a dashboard issue, whose first line tells you whether action is required.",
    examples.dashboard,
  ],
  [
    "First run",
    "After you merge the setup pull request, the runner tests its access to the cluster.",
    examples.firstRun,
  ],
];

/** Runs every example, and returns the page as Markdown. */
export async function galleryPage(): Promise<string> {
  const parts = [
    "# Message gallery",
    "<!-- npm run generate:docs writes this page. -->",
    "This page shows the comments and notifications that you will see in normal use. The examples are generated from a simulated cluster with three nodes, so the durations are shorter than on real machines. On GitHub, the messages also link to the commit and the workflow run.",
  ];
  for (const [title, introduction, run] of sections) {
    const example = await run();
    parts.push(`## ${title}`, introduction, ...show(title === "Progress" ? example : withoutSteps(example)));
  }

  const transcript = readFileSync("test/report/goldens/setup.txt", "utf8").trimEnd();
  parts.push(
    "## Setup",
    "`setup` asks a few questions, and lists its changes before it makes them.",
    codeBlock(transcript, "text"),
  );
  return `${parts.join("\n\n")}\n`;
}

/** Removes the collapsed list of steps, which looks alike in every result. */
function withoutSteps(example: examples.Example): examples.Example {
  return { ...example, comment: example.comment.replace(/<details><summary>Steps<.*?<\/details>/s, "") };
}

/** Frames a comment with rules, because GitHub doesn't render alerts inside a quote. */
function show({ comment, notice }: examples.Example): readonly string[] {
  const framed = [
    "---",
    comment
      .replace(/^##/gm, "####")
      .replace(/ ?<!--.*?-->/g, "")
      .replace(/\n{3,}/g, "\n\n")
      .trim(),
    "---",
  ];
  if (notice === undefined) return framed;

  const notification = `**${titleOf(notice)}**\n\n${bodyOf(notice)}`;
  return [...framed, "The notification reads:", notification.replace(/^/gm, "> ").replace(/ $/gm, "")];
}
