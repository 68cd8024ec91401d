import { expect, it } from 'vitest';
import { startEnsemble } from '../../../../reports/addons/serve/start-ensemble.ts';
import { withRoomFor } from '../../../support/reports/full-disk.ts';

it.runIf(process.platform === 'linux')(
  'on a full disk, `startEnsemble` goes on, but does not judge a recording with a gap',
  async () => {
    const ensemble = await startEnsemble({ servers: 1 });
    const judged = withRoomFor(10, () => ensemble.heal().then(() => ensemble.promises()));
    await expect(judged).rejects.toThrow(/^cannot write the temporary tape in .*: no space left/);
    await expect(ensemble.promises()).rejects.toThrow('no space left');
    await expect(ensemble.stop()).rejects.toThrow('no space left');
  },
);
