/** Reads the database of a real server, as DatabaseBytes.java has written it. */
import { DataNode } from '../../../../protocol/database/data-node.ts';
import { session, ustring, vector, zxid } from '../../../../protocol/wire/codec.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { aclList } from '../../../../protocol/wire/shared-records.ts';
import { sessions, storedNode } from '../../../../protocol/wire/snapshot-codec.ts';
import { type Database, LOST_ACL, type Tree } from '../../../judge/checkers/state/inspection.ts';
import type { Base64 } from '../../../kernel/base64.ts';

const strings = vector(ustring);

export function readDatabase(bytes: Base64): Database {
  const from = new JuteReader(Uint8Array.fromBase64(bytes));
  return {
    lastProcessedZxid: zxid.read(from),
    entersSessionsEarly: from.boolean(),
    sessionsWithTimeouts: new Map(sessions.read(from).map(({ id, timeOut }) => [id, timeOut])),
    tree: readTree(from),
  };
}

/** The root has the two paths `''` and `/`. */
function readTree(from: JuteReader): Tree {
  const nodes = new Map(Array.from({ length: from.int() }, () => readNode(from)));
  const ephemerals = new Map(
    Array.from({ length: from.int() }, () => [session.read(from), new Set(strings.read(from))]),
  );
  return {
    containers: strings.read(from),
    nodeCount: nodes.size,
    view: [...nodes.keys()].flatMap((path) => (path === '' ? [] : { path })),
    sessionsWithEphemerals: [...ephemerals.keys()],
    getNode: (path) => nodes.get(path),
    getEphemerals: (owner) => ephemerals.get(owner) ?? new Set(),
  };
}

function readNode(from: JuteReader): readonly [string, DataNode] {
  const path = ustring.read(from);
  const { data, stat } = storedNode.read(from);
  const node = new DataNode(path, data, from.boolean() ? aclList.read(from) : LOST_ACL, stat);
  for (const name of strings.read(from)) node.addChild(name);
  return [path, node];
}
