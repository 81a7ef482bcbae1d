/** A process that competes for the lock. Each time that it has the lock, it adds its name to the journal. */
import { setTimeout } from "node:timers/promises";
import { connectKubernetes } from "../../../../src/adapters/kubernetes/connect-kubernetes.ts";
import { createSigner } from "../../../../src/adapters/talos/talosconfig/create-signer.ts";
import { entryAfter } from "../../../support/entry-after.ts";

const { kubeconfig, lockNamespace, limits, keys, journal, name, turns } = JSON.parse(process.argv[2] ?? "");
const abortable = { signal: new AbortController().signal };
const { lock, close } = connectKubernetes({
  ...{ kubeconfig: async () => kubeconfig, servers: [], lockNamespace, limits },
  ...{ signer: createSigner(() => keys), now: () => new Date() },
});

// The test lets all processes begin together.
await new Promise((resolve) => process.once("message", resolve).send?.("ready"));

for (let turn = 0; turn < turns; turn++) {
  const held = await acquire();
  const next = { ...journal, nodes: [...(held.previous?.nodes ?? []), entryAfter(name)] };
  await held.save(next, abortable);
  await held.release({ keep: next });
}
close();
process.disconnect?.();

async function acquire() {
  for (;;) {
    try {
      return await lock.acquire({ name, identity: name }, abortable);
    } catch (error) {
      if (Object(error).code !== "lock_held") throw error;
      await setTimeout(5);
    }
  }
}
