/** The action's post step. The main step leaves state behind only if it was cancelled or killed. */
if (process.env["STATE_held"] || process.env["STATE_diff"]) {
  const { runPostStep } = await import("./main.ts");
  await runPostStep();
}
