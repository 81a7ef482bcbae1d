/** Kills and restarts the bot at a write to GitHub. test/bot/commands/on-comment.test.ts tries every call. */
import { describe, expect, it } from "vitest";
import { type Fleet, type PostedComment, startFleet } from "../support/bot-fleet.ts";
import { callsNamed } from "../support/call-names.ts";
import { executedOnce, type RequestOutcome, requestsOf, waitForOutcome } from "../support/request-end.ts";

const writeNames = [
  "POST /repos/acme/home-ops/actions/workflows/talos-chatops.yaml/dispatches",
  "POST /repos/acme/home-ops/issues/…/comments",
];

/** Comments a command. A second person approves it as soon as there is a plan. */
function ask(fleet: Fleet): PostedComment {
  const said = fleet.say("/talos reboot talos-m01");
  const isPlanned = () => requestsOf(fleet, said)[0]?.output.summary?.includes("/talos approve") ?? false;
  void fleet
    .until("there is a plan", isPlanned)
    .then(() => fleet.say(`/talos approve ${"d".repeat(32)}`, { author: "bob", issue: said.issue }));
  return said;
}

const expected = (outcome: RequestOutcome) => ({ ...executedOnce(outcome), answers: 1 });

describe("the bot", () => {
  it.for(writeNames)("resumes after being killed at %s", async (name) => {
    // A comment expires after 15 minutes on this clock. That must outlast a restart on a busy machine.
    const fleet = await startFleet({ approvals: "comment", speed: 20 });
    const [firstBot] = fleet.bots;

    const outcome = await askAndKill(fleet, name);
    expect(outcome).toEqual(expected(outcome));
    expect(fleet.bots).not.toContain(firstBot);
  });
});

/** Comments a command, and kills the bot at its first write of this name. */
async function askAndKill(fleet: Fleet, name: string): Promise<RequestOutcome> {
  const gone = Promise.withResolvers<unknown>();
  fleet.server.faults.add({
    ...callsNamed(name),
    actor: fleet.app.bot.login,
    // GitHub executes the write, but the bot dies before the response.
    fault: { kind: "drop-answer" },
    onHit: () => gone.resolve(Promise.all(fleet.bots.map((bot) => fleet.end(bot, "kill")))),
  });

  const said = ask(fleet);
  const end = waitForOutcome(fleet, said);
  await Promise.race([gone.promise, end]);
  fleet.server.faults.clear();

  // By then, every run that waited for the bot has timed out.
  if (fleet.bots.length === 0) await fleet.runner.settled().then(() => fleet.start());
  await end;
  return waitForOutcome(fleet, said);
}
