/** The example cluster before a pull request that raises buffer sizes and adds an NFS option. */
import type { Drift } from "./example-cluster.ts";

export const exampleDrift: Readonly<Record<string, Drift>> = {
  "talos-m01": { edits: [['net.core.rmem_max: "67108864"', 'net.core.rmem_max: "33554432"']] },
  "talos-m02": { version: "v1.11.4", edits: [['net.core.rmem_max: "67108864"', 'net.core.rmem_max: "33554432"']] },
  "talos-m03": {
    edits: [
      ['net.core.rmem_max: "67108864"', 'net.core.rmem_max: "33554432"'],
      // The node lacks this line. Another value would be redacted, because only Git shows that a line is no secret.
      ["nconnect=16\n              ", ""],
    ],
  },
};
