/** Turns the stream of a pull into progress for display. */
import {
  type ImageServicePullProgress,
  ImageServicePullLayerProgress_Status as Status,
} from "../proto/machine/image_pb.ts";

export interface PullMeter {
  update(progress: ImageServicePullProgress): void;
  finish(): void;
}

/** Reports whole percentages that never decrease, although the total grows as layers are discovered. */
export function createPullMeter(onProgress: ((percent: number) => void) | undefined): PullMeter {
  const layers = new Map<string, { readonly done: bigint; readonly total: bigint }>();
  let reported = -1;
  const report = (percent: number) => {
    if (percent <= reported) return;
    reported = percent;
    onProgress?.(percent);
  };

  return {
    update({ layerId, progress }) {
      if (progress === undefined) return;
      const { status, offset, total } = progress;
      layers.set(layerId, { done: status === Status.DOWNLOADING ? min(offset, total) : total, total });
      report(percentOf([...layers.values()]));
    },
    finish: () => report(100),
  };
}

/** Returns the downloaded percentage. Stops at 99, because more layers may follow. */
function percentOf(layers: readonly { readonly done: bigint; readonly total: bigint }[]): number {
  const total = layers.reduce((sum, layer) => sum + layer.total, 0n);
  const done = layers.reduce((sum, layer) => sum + layer.done, 0n);
  return total <= 0n ? 0 : Math.min(99, Math.max(0, Number((done * 100n) / total)));
}

const min = (left: bigint, right: bigint): bigint => (left < right ? left : right);
