const blockBytes = 512;

/**
 * Reads the first file of a tar archive, which must be called `name`.
 *
 * Talos omits the file's padding and the two empty blocks that end an archive, so they are added here.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 *
 * @throws RangeError if the archive is invalid or truncated, or starts with another entry
 */
export async function readTarFile(archive: Uint8Array, name: string): Promise<Uint8Array> {
  const { unpackTar } = await import("modern-tar");
  const complete = Buffer.concat([archive], (Math.ceil(archive.length / blockBytes) + 2) * blockBytes);
  const [entry] = await unpackTar(complete, { strict: true }).catch(() => []);
  if (entry === undefined) throw new RangeError("not a tar archive");

  const { header, data = new Uint8Array() } = entry;
  if (header.type !== "file" || header.name !== name) throw new RangeError("unexpected file");
  // The added zeros must not pass for content.
  if (blockBytes + data.length > archive.length) throw new RangeError("truncated file");
  return data;
}
