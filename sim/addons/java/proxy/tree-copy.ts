import { DataNode } from '../../../../protocol/database/data-node.ts';
import type { ZnodeView } from '../../../../protocol/database/data-tree.ts';
import { addDigest, removeDigest } from '../../../../protocol/database/digest.ts';
import { parentPath, ROOT } from '../../../../protocol/database/path.ts';
import type { DataAmount } from '../../../../protocol/storage/data-amount.ts';
import { STAT_BYTES } from '../../../../protocol/storage/sizes.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { storedNode } from '../../../../protocol/wire/snapshot-codec.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { sum } from '../../../kernel/numbers.ts';
import type { Base64 } from '../../../kernel/base64.ts';

/** The znodes of a real server, as that server has reported them. No txn is applied here. */
export class TreeCopy {
  readonly #nodes = new Map<string, DataNode>();
  digest = 0;
  lastZxid: Zxid = NO_TXNS;

  update(znodes: Base64, lastZxid: Zxid): void {
    this.lastZxid = lastZxid;
    const from = new JuteReader(Uint8Array.fromBase64(znodes));
    while (!from.isAtEnd) {
      const path = from.string() ?? ROOT;
      this.digest = removeDigest(this.digest, this.#nodes.get(path)?.digest ?? 0);
      if (!from.boolean()) {
        this.#nodes.delete(path);
        continue;
      }
      const { data, stat } = storedNode.read(from);
      const node = new DataNode(path, data, [], stat);
      this.#nodes.set(path, node);
      this.digest = addDigest(this.digest, node.digest);
    }
  }

  node(path: string): DataNode | undefined {
    return this.#nodes.get(path);
  }

  childrenOf(parent: string): readonly string[] {
    return [...this.#nodes.keys()]
      .filter((path) => path !== ROOT && (parentPath(path) || ROOT) === parent)
      .map((path) => path.slice(path.lastIndexOf('/') + 1));
  }

  /** How much a snapshot of it has. */
  get amount(): DataAmount {
    const bytes = sum(this.#nodes, ([path, { data }]) => STAT_BYTES + path.length + (data?.length ?? 0));
    return { bytes, znodes: this.#nodes.size, txns: 0 };
  }

  get view(): readonly ZnodeView[] {
    return [...this.#nodes]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([path, node]) => {
        const { version, ephemeralOwner } = node.stat();
        return { path, data: node.data, version, ephemeralOwner };
      });
  }
}
