/** Preload this with `node --import`, so that a diff starts with `SPENT_SECONDS` of its limit used. */
const { cpuUsage } = process;

// Only the main thread gets this, and it reads the time only at the start of a diff.
process.cpuUsage = () => {
  const { user, system } = cpuUsage();
  return { user: user - Number(process.env["SPENT_SECONDS"]) * 1e6, system };
};

export {};
