/** Reads `/metrics` once. The returned function sums a metric over its labels. */
async function readBotMetrics(url: string): Promise<(name: string) => number> {
  const text = await (await fetch(`${url}/metrics`)).text();
  return (name) => {
    const samples = text.matchAll(new RegExp(`^talos_chatops_${name}(?:\\{.*\\})? (\\S+)$`, "gm"));
    return [...samples].reduce((sum, [, value]) => sum + Number(value), 0);
  };
}

/** How long to wait before asking a busy bot again. Collecting metrics slows it down. */
export const busyBotMs = 100;

export async function isBotIdle(url: string): Promise<boolean> {
  const metric = await readBotMetrics(url);
  return metric("queue_length") === 0 && metric("queue_working") === 0;
}
