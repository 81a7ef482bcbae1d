import type { DownloadCommand } from "../../chatops/command.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { openFactory } from "../../open-cluster.ts";
import { findBootImages } from "../../plan/find-boot-images.ts";
import type { SafeAnswer } from "../../report/answers/render-answers.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import { safeLink, tablePieces } from "../../report/text/markdown.ts";
import { shortList } from "../../shared/plain-text.ts";
import { type CommandContext, requirePermission } from "../command/command-context.ts";

/** Answers `download-image` with links, because a file on the runner would help nobody. */
export async function linkImages(
  command: DownloadCommand,
  context: CommandContext,
  redactor: Redactor,
): Promise<SafeAnswer> {
  const { filesAt, signal } = context.repository;
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);

  // Use the default branch: this submits schematics to the Image Factory, and installs use that branch anyway.
  const files = filesAt((await context.target()).settingsSha);
  const images = await findBootImages(cluster, files, command, { factory: await openFactory(cluster), signal });
  for (const { schematic } of images) redactor.allow(schematic);

  const rows = redactor
    .data(images)
    .map(({ nodes, file, url }) => [safeLink(codeSpan(file), url), shortList(nodes.map(codeSpan), 10)]);
  return { kind: "pieces", pieces: tablePieces(["Image", "Nodes"], rows) };
}
