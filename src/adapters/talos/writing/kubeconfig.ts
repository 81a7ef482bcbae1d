/** Fetches the admin kubeconfig from a control plane node. */

import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import { failedCall, type UserError } from "../../../shared/errors.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { Execute } from "./execute.ts";
import { readTarFile } from "./read-tar-file.ts";

/** The size limit for the response. A real kubeconfig has about 5 KB. */
const maxBytes = 1024 * 1024;
const unpack = promisify(gunzip);

/** Downloads the admin kubeconfig from a control plane node. The text contains a private key. */
export function fetchKubeconfig(
  node: Node,
  { execute, signal }: Abortable & { readonly execute: Execute },
): Promise<string> {
  return execute(
    node,
    {
      action: "fetch the kubeconfig",
      roles: ["os:admin"],
      run: async (transport, options) => {
        const packed: Uint8Array[] = [];
        let length = 0;
        for await (const { bytes } of createClient(MachineService, transport).kubeconfig({}, options)) {
          packed.push(bytes);
          length += bytes.length;
          if (length > maxBytes) throw unreadable(node);
        }
        return readKubeconfig(node, Buffer.concat(packed));
      },
    },
    { signal },
  );
}

async function readKubeconfig(node: Node, packed: Uint8Array): Promise<string> {
  try {
    const archive = await unpack(packed, { maxOutputLength: maxBytes });
    return new TextDecoder("utf-8", { fatal: true }).decode(await readTarFile(archive, "kubeconfig"));
  } catch {
    // Drop the cause, because it could quote the kubeconfig.
    throw unreadable(node);
  }
}

const unreadable = ({ name }: Node): UserError =>
  failedCall(`Cannot fetch the kubeconfig from ${name}`, "the response isn't a kubeconfig archive", {
    code: "node_failed",
  });
