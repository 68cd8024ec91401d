/** Searches a command's output for secrets, even if they're encoded or compressed. */
import { inflateRawSync } from 'node:zlib';
import { expect } from 'vitest';
import { unpackToken } from '../../../scenarios/explain/replay/token.ts';
import type { EndedInFolder } from './real-command-line.ts';

export const hex = (text: string): string => Buffer.from(text).toString('hex');

/** Base64 writes a text in one of three ways, by its offset. The ends depend on the neighbours. */
const inBase64 = (text: string): readonly string[] =>
  ['', 'x', 'xx'].flatMap((before) =>
    (['base64', 'base64url'] as const).map((form) =>
      Buffer.from(before + text)
        .toString(form)
        .slice(4, -4),
    ),
  );

const formsOf = (secret: string): readonly string[] => [
  secret,
  encodeURIComponent(secret),
  hex(secret),
  hex(secret).toUpperCase(),
  hex(secret).replace(/..(?=.)/g, '$& '),
  [...Buffer.from(secret)].join(', '),
  ...inBase64(secret),
];

function inflated(packed: string): string {
  try {
    return inflateRawSync(Buffer.from(packed, 'base64url')).toString();
  } catch {
    return '';
  }
}

/** The text, and what its tokens, links and packed parts hold, at any depth: a page may hold a token. */
function unpacked(text: string): string {
  const parts = [
    ...(text.match(/[\w./+-]{1,99}:z[\w-]{24,}/g) ?? []).map((token) => JSON.stringify(unpackToken(token))),
    ...(text.match(/[\w-]{40,}/g) ?? []).map(inflated),
  ];
  return [text, ...parts.filter(Boolean).map(unpacked)].join('\n');
}

/** The viewer's own code, which is large and the same in every page. A page's data are in JSON scripts. */
const CODE_OF_PAGE = /<script(?! type="application\/json")[^]*?<\/script>/g;

export function expectNowhere(secrets: readonly string[], ended: EndedInFolder, inputs: object): void {
  const written = [...ended.files].filter(([name]) => !(name in inputs));
  for (const [name, text] of [['stdout', ended.stdout], ['stderr', ended.stderr], ...written] as const) {
    const whole = unpacked(text.replace(CODE_OF_PAGE, ''));
    expect(
      secrets.flatMap(formsOf).filter((form) => whole.includes(form)),
      name,
    ).toEqual([]);
  }
}
