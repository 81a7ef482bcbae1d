/** The Jobs of a world. Each follows the script that `World.runsJob` gives it. */
import type { JobControl, JobName } from "../../../src/operations/ports/job-control.ts";
import { UserError } from "../../../src/shared/errors.ts";
import type { World, WorldJob } from "./world.ts";

export function jobControl(
  world: World,
  write: <T>(what: string, change: () => T) => Promise<T>,
  read: <T>(answer: () => T) => Promise<T>,
): JobControl {
  const ask =
    <T>(answer: () => T) =>
    () => {
      if (!world.hasApi) throw new UserError("no API server answers", { code: "kubernetes_unreachable" });
      return answer();
    };
  const withoutSuffix = ({ name }: JobName) => name.replace(/-\w+$/, "");
  const isRunning = ({ endsAt }: WorldJob) => world.time.now() < endsAt;

  const create: (...args: Parameters<JobControl["createJob"]>) => void = (manifest) => {
    const script = world.runsJob(withoutSuffix(manifest.metadata));
    world.jobs.set(manifest.metadata.name, { ...script, manifest, endsAt: world.time.now() + (script.ms ?? 5000) });
  };
  const stateOf = ({ name }: JobName) => {
    const job = world.jobs.get(name);
    if (job === undefined || job.isDeleted) return { kind: "gone" } as const;
    return isRunning(job) ? ({ kind: "running" } as const) : (job.end ?? ({ kind: "passed" } as const));
  };
  const remove = ({ name }: JobName) => {
    const job = world.jobs.get(name);
    if (job === undefined || job.isDeleted) return;

    job.isDeleted = true;
    if (isRunning(job)) world.time.after(job.stopMs ?? 30_000, () => world.jobs.delete(name));
    else world.jobs.delete(name);
  };

  return {
    createJob: (manifest, abortable) =>
      write(
        `job ${withoutSuffix(manifest.metadata)}`,
        ask(() => create(manifest, abortable)),
      ),
    readJob: (job) => read(ask(() => stateOf(job))),
    readJobLog: ({ name }, { lines }) => read(ask(() => world.jobs.get(name)?.log?.slice(-lines) ?? [])),
    hasJob: ({ name }) => read(ask(() => world.jobs.has(name))),
    deleteJob: (job) =>
      write(
        `delete-job ${withoutSuffix(job)}`,
        ask(() => remove(job)),
      ),
  };
}
