/** The CPU time of this process. Unlike the time of day, it does not depend on what else the machine runs. */
export const cpuSeconds = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
};
