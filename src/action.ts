/** The action's entry point. Most events are unrelated comments, and end here without loading any library. */
import { screenRun } from "./action/screen-comment.ts";

const reason = screenRun(process.env);
if (reason === undefined) {
  const { runMainStep } = await import("./action/main.ts");
  await runMainStep();
} else {
  process.stdout.write(`Nothing to do: ${reason}\n`);
}
