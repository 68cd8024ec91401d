/**
 * A test for any runner with a global `test`. It needs `simulate`, `os`, `util` and the scenario `ann.yaml`, and keeps
 * Node's clocks when it's loaded. Jest's sandbox has its own `Temporal` and `process`, but shares Node's modules.
 */
export const KEPT_CLOCKS = `
const { Now } = Temporal, { instant } = Now, { uptime } = os, { cpuUsage } = process;
const limited = util.throttle(() => 0, 1, 1000);
const clocks = [
  () => Now.zonedDateTimeISO().epochMilliseconds,
  () => instant().epochMilliseconds,
  () => uptime() * 1000,
  () => process.uptime() * 1000,
  () => new Event('a').timeStamp,
  () => new File([], 'a').lastModified,
  () => performance.mark('a').startTime,
];
test('has virtual clocks in a run, and real ones after it', async () => {
  const seen = [];
  const ann = async (zk) => {
    await zk.sync('/');
    const before = clocks.map((read) => read());
    await Promise.all([limited(), limited()]);
    seen.push(...clocks.map((read, index) => Math.round(read() - before[index])), navigator.language, cpuUsage().user);
  };
  await simulate('ann.yaml', { seed: 1, clients: { ann }, controls: false, locale: 'de-DE' });
  expect(seen).toEqual([...clocks.map(() => 1000), 'de-DE', 0]);
  expect(cpuUsage().user).toBeGreaterThan(0);
  const wallMs = Date.now();
  expect(instant().epochMilliseconds).toBeGreaterThanOrEqual(wallMs);
});`;
