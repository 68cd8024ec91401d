import { expect, it } from 'vitest';
import { sid } from '../../../../../protocol/ids.ts';
import { ServerFiles } from '../../../../../sim/addons/java/servers/server-files.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';

it.each([
  ["secureClientAddress: '0.0.0.0:2281'", true],
  ['', false],
])(`a real server with "%s" is told to keep Netty's native code off: %s`, (line, isTold) => {
  const { ensemble } = planOf(
    `duration: 5s\nrelease: 3.10.0\nensemble: { servers: [{ name: zk1, ${line} }, zk2, zk3] }`,
  );
  const files = new ServerFiles(newFolder({}), ensemble, sid(1));
  const { options } = files.prepare({ config: ensemble, edition: 0, release: undefined }, []);
  expect(options.includes('-Dio.netty.transport.noNative=true')).toBe(isTold);
});
