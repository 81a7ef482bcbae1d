/** Lists the folders below a node's /var, which show what it stores even while the Kubernetes API is down. */
import { createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import { UserError } from "../../../shared/errors.ts";
import { type FileInfo, ListRequest_Type, MachineService } from "../proto/machine/machine_pb.ts";
import type { ApiCall, QueryOptions } from "./query-node.ts";
import { queryOrThrow } from "./read-components.ts";

type Listing = { readonly kind: "complete"; readonly folders: readonly string[] } | { readonly kind: ListingFailure };
type ListingFailure = "unreadable" | "unmounted" | "oversized";

const root = "/var";
const maxDepth = 5;

/** The limits, in case a node floods us. A busy node has a few thousand folders, mostly for image layers. */
const maxEntries = 250_000;
const maxCharacters = 32 * 1024 * 1024;

/**
 * Talos creates this folder once EPHEMERAL is mounted. Until then, /var can be listed, but shows none of the data.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/block/internal/volumes/volumeconfig/system_volumes.go.
 */
const proofOfMount = "/var/log/pods";

/**
 * Returns the absolute paths of the directories down to five levels below /var.
 *
 * Every role from os:reader up may list files. See Talos v1.13.9, internal/app/machined/pkg/system/services/machined.go.
 * @throws UserError if the call fails, or if a folder may be missing from the list
 */
export async function readFolders(node: Node, options: Omit<QueryOptions, "neededRole">): Promise<readonly string[]> {
  const listing = await queryOrThrow(node, (callApi) => callApi(listCall(options.nodeMs)), {
    ...options,
    neededRole: "os:reader",
  });
  if (listing.kind !== "complete") throw explainFailure(listing.kind, node);
  return listing.folders;
}

/**
 * Creates the call that walks /var. Talos sends the root first, and counts its children as depth 1. It enters other
 * mounts, but doesn't follow symbolic links.
 *
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go (`List`), and
 * pkg/archiver/walker.go (`atMaxDepth`).
 */
function listCall(limitMs: number): ApiCall<Listing> {
  const request = { root, recurse: true, recursionDepth: maxDepth, types: [ListRequest_Type.DIRECTORY] };
  return {
    action: "list the folders",
    limitMs,
    run: (transport, options) => collectFolders(createClient(MachineService, transport).list(request, options)),
  };
}

/**
 * Reads the entries until the stream ends or the list can no longer be complete. `queryNode` cancels the rest.
 *
 * If Talos can't read a path, it sends an entry with an error regardless of the requested types, skips everything
 * below that path, and still ends the stream with OK. See Talos v1.13.9, pkg/archiver/walker.go (`Walker`).
 */
async function collectFolders(entries: AsyncIterable<FileInfo>): Promise<Listing> {
  const folders: string[] = [];
  let count = 0;
  let characters = 0;

  for await (const entry of entries) {
    count += 1;
    characters += entry.name.length;
    if (count > maxEntries || characters > maxCharacters) return { kind: "oversized" };

    if (hasVanished(entry)) continue;
    if (mayHideFolders(entry)) return { kind: "unreadable" };
    if (isBelowRoot(entry.name)) folders.push(entry.name);
  }

  return folders.includes(proofOfMount) ? { kind: "complete", folders } : { kind: "unmounted" };
}

const isBelowRoot = (path: string) => path.startsWith(`${root}/`);

/** Recognizes a path that was deleted during the walk, such as a folder of a pod that has just ended. */
function hasVanished({ name, error }: FileInfo): boolean {
  return isBelowRoot(name) && error.endsWith(": no such file or directory");
}

/** An unreadable path on the last level hides nothing, because we have its name and don't need its contents. */
function mayHideFolders({ name, error, metadata }: FileInfo): boolean {
  if (metadata?.error) return true;

  const isOnLastLevel = isBelowRoot(name) && name.slice(root.length + 1).split("/").length === maxDepth;
  return error !== "" && !isOnLastLevel;
}

/** Leaves out the node's own paths and errors, which may contain secrets. The hint's command shows them. */
function explainFailure(failure: ListingFailure, { name, address }: Node): UserError {
  const lead = `Cannot list the folders on ${name}`;
  const command = `talosctl -n ${address} list ${root} --depth ${maxDepth} --type d`;

  switch (failure) {
    case "unreadable":
      return new UserError(`${lead}: Talos can't read a part of ${root}`, {
        code: "node_failed",
        hint: `To see Talos' error, run \`${command}\`.`,
      });
    case "unmounted":
      return new UserError(`${lead}: its EPHEMERAL volume doesn't seem to be mounted`, {
        code: "node_busy",
        hint: `If the node is booting, try again in a moment. Otherwise, run \`talosctl -n ${address} get volumestatus\`.`,
      });
    case "oversized":
      return new UserError(`${lead}: the list is too long`, {
        code: "node_failed",
        hint: `To see the folders, run \`${command}\`.`,
      });
    default:
      return failure satisfies never;
  }
}
