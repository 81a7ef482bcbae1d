/** `npm run bench [name…]`. Each budget is a ratio to a baseline. Exits with 1 if one is exceeded. */

import { benchBot } from "./bot.ts";
import { benchDiff } from "./diff.ts";
import { benchMerge } from "./merge.ts";
import { benchNode } from "./node.ts";
import { benchObserve } from "./observe.ts";
import { benchOverlap } from "./overlap.ts";
import { benchPatch } from "./patch.ts";
import { benchPlan, benchRender } from "./plan.ts";
import { benchRecovery } from "./recovery.ts";
import { benchScale } from "./scale.ts";
import { benchSnapshot } from "./snapshot.ts";
import { benchStartup } from "./startup.ts";
import { benchStorage } from "./storage.ts";
import { benchSurprises } from "./surprises.ts";
import { benchUpgrade } from "./upgrade.ts";
import { benchWatch } from "./watch.ts";

const benches = new Map(
  Object.entries({
    startup: benchStartup,
    render: benchRender,
    node: benchNode,
    plan: benchPlan,
    diff: benchDiff,
    surprises: benchSurprises,
    observe: benchObserve,
    snapshot: benchSnapshot,
    upgrade: () => benchUpgrade("upgrade"),
    sync: () => benchUpgrade("sync"),
    recovery: benchRecovery,
    storage: benchStorage,
    scale: benchScale,
    overlap: benchOverlap,
    watch: benchWatch,
    patch: benchPatch,
    merge: benchMerge,
    bot: benchBot,
  }),
);

for (const name of process.argv.length > 2 ? process.argv.slice(2) : benches.keys()) {
  const bench = benches.get(name);
  if (bench === undefined) throw new Error(`Unknown benchmark ${name}. Use one of: ${[...benches.keys()].join(", ")}`);
  if (!(await bench())) process.exitCode = 1;
}
