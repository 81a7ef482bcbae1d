/** Fetches the admin kubeconfig from a control plane node. */

import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import { failedCall, type UserError } from "../../../shared/errors.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { Execute } from "./execute.ts";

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
    return new TextDecoder("utf-8", { fatal: true }).decode(readTarFile(archive, "kubeconfig"));
  } catch {
    // Drop the cause, because it could quote the kubeconfig.
    throw unreadable(node);
  }
}

const unreadable = ({ name }: Node): UserError =>
  failedCall(`Cannot fetch the kubeconfig from ${name}`, "the response isn't a kubeconfig archive", {
    code: "node_failed",
  });

const blockBytes = 512;

type HeaderField = { readonly start: number; readonly end: number };

/** The byte ranges in a ustar header. */
const nameField: HeaderField = { start: 0, end: 100 };
const sizeField: HeaderField = { start: 124, end: 136 };
const checksumField: HeaderField = { start: 148, end: 156 };
const typeOffset = 156;

/**
 * Reads the first file of a ustar archive, which must be called `name`. Talos omits the end-of-archive marker.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
export function readTarFile(archive: Uint8Array, name: string): Uint8Array {
  const header = archive.subarray(0, blockBytes);
  if (header.length < blockBytes || readOctal(header, checksumField) !== checksum(header))
    throw new RangeError("not a tar archive");

  const type = header[typeOffset];
  const isFile = type === 0 || type === "0".charCodeAt(0);
  if (!isFile || readText(header, nameField) !== name) throw new RangeError("unexpected file");

  const size = readOctal(header, sizeField);
  const content = archive.subarray(blockBytes, blockBytes + size);
  if (content.length !== size) throw new RangeError("truncated file");
  return content;
}

function readText(header: Uint8Array, { start, end }: HeaderField): string {
  const field = Buffer.from(header.subarray(start, end)).toString("latin1");
  return field.split("\0", 1)[0] ?? "";
}

function readOctal(header: Uint8Array, field: HeaderField): number {
  const digits = readText(header, field).trim();
  return /^[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number.NaN;
}

/** Sums the bytes of a tar header. The checksum field itself counts as spaces. */
function checksum(header: Uint8Array): number {
  const { start, end } = checksumField;
  const space = 0x20;
  return header.reduce((sum, byte, index) => sum + (index >= start && index < end ? space : byte), 0);
}
