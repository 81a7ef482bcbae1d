/** Finds and renews a cluster's context in the user's own talosconfig, whose certificate may have expired too. */

import { readFile, realpath } from "node:fs/promises";
import { parseDocument } from "yaml";
import { findTalosconfig } from "../../adapters/talos/talosconfig/find-talosconfig.ts";
import { parseTalosconfig, type TalosContext } from "../../adapters/talos/talosconfig/parse-talosconfig.ts";
import type { TalosAuthority } from "../../adapters/talos/talosconfig/read-authority.ts";
import { type ClientCertificate, readCertificate } from "../../adapters/talos/talosconfig/read-credential.ts";
import type { SignedClient } from "../../adapters/talos/talosconfig/sign-certificate.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { decodeFile } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { talosconfigSearch, withContextOption } from "../terminal/open-repository.ts";

export interface OwnContext {
  readonly path: string;
  readonly context: TalosContext;
  readonly certificate: ClientCertificate;
}

/**
 * Finds the user's context for the cluster. If there is none, prints the reason and returns undefined.
 *
 * A context that trusts another CA than the repository's isn't renewed, regardless of its name.
 */
export async function findOwnContext(
  call: CommandCall,
  cluster: Cluster,
  authority: TalosAuthority,
): Promise<OwnContext | undefined> {
  try {
    const { path, text } = await findTalosconfig(talosconfigSearch(call));
    const context = parseTalosconfig(text, { file: path, context: withContextOption(cluster, call).context });
    if (trusts(context, authority)) return { path, context, certificate: readCertificate(context, new Date()) };

    call.output.say(
      `note: The context ${context.name} of ${path} isn't renewed: it trusts a different CA than the repository has for ${cluster.name}.`,
    );
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    call.output.say(`note: ${error.message}.`);
  }
  return undefined;
}

function trusts({ authorities = "" }: TalosContext, { certificate }: TalosAuthority): boolean {
  return authorities.replaceAll(/\s/g, "").includes(certificate.raw.toString("base64"));
}

/** Replaces the context's certificate and key, and keeps the rest of the file. */
export async function replaceOwnCertificate({ path, context }: OwnContext, client: SignedClient): Promise<void> {
  try {
    // Read again, because another cluster's context may just have been renewed.
    const document = parseDocument(decodeFile(await readFile(path), path));
    document.setIn(["contexts", context.name, "crt"], btoa(client.certificate));
    document.setIn(["contexts", context.name, "key"], btoa(client.key));

    // Resolve the path first, because the atomic write would replace a symbolic link.
    const target = await realpath(path);
    await writeFileAtomically(target, document.toString({ lineWidth: 0 }), { replace: true, mode: 0o600 });
  } catch (error) {
    if (!systemErrorCode(error)) throw error;
    throw new UserError(`Cannot write ${path}: ${systemErrorCode(error)}`, {
      code: "input_invalid",
      hint: "Copy the file to a folder that you can write to, and pass the copy with --talosconfig.",
    });
  }
}
