import { resolve } from "node:path";
import { downloadImage } from "../../adapters/image-factory/download-image.ts";
import type { DownloadCommand } from "../../chatops/command.ts";
import { openFactory } from "../../open-cluster.ts";
import { type BootImage, findBootImages } from "../../plan/find-boot-images.ts";
import { UserError } from "../../shared/errors.ts";
import { bytesText, shortList } from "../../shared/plain-text.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository, readCluster } from "../terminal/open-repository.ts";
import { readCommand } from "../terminal/read-command.ts";

/** Downloads a boot image from the Image Factory, and prints its checksum and path. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { directory, options, output, signal } = call;
  const sha256 = options.text("sha256")?.toLowerCase();
  if (sha256 !== undefined && !/^[0-9a-f]{64}$/.test(sha256)) {
    throw new UserError("--sha256 must be 64 hex digits", { code: "input_invalid" });
  }

  const { file, ...image } = await chooseImage(call);
  const path = resolve(directory, options.text("output") ?? ".", file);
  output.say(`Downloading ${image.url}`);
  const result = await downloadImage({ url: image.url, path, sha256, signal, onProgress: showPercent(call) });

  if (result.verified) output.say("The checksum matches.");
  else output.say("note: only the length was checked, because this factory publishes no checksums");

  if (output.json) output.writeJson({ ...image, path, ...result });
  else output.write(`${result.sha256}  ${path}\n`);
  return 0;
}

async function chooseImage(call: CommandCall): Promise<BootImage> {
  const command = readCommand(call, "download-image").command as DownloadCommand; // parsed under this name
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, call.args);
  const ports = { factory: await openFactory(cluster), signal: call.signal };

  const images = await findBootImages(cluster, repository.files, command, ports);
  if (images[0] !== undefined && images.length === 1) return images[0];
  throw new UserError(`Cannot choose an image: the nodes use ${images.length} different ones`, {
    code: "input_invalid",
    hint: `Specify a node. Grouped by image: ${images.map(({ nodes }) => shortList(nodes, 3)).join("; ")}.`,
  });
}

function showPercent({ output }: CommandCall) {
  let shown = "";
  return (bytes: number, total: number) => {
    const line = `${Math.floor((100 * bytes) / total)}% of ${bytesText(total)}`;
    if (line !== shown) output.progress(line);
    shown = line;
  };
}
