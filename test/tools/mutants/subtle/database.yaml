- name: delete-frees-no-quota-bytes
  mistake: A delete lowers the count of a quota, but not its bytes.
  file: protocol/database/quotas.ts
  from: |-
    this.#use(path, { count: -1, bytes: -lengthOf(data) });
  to: |-
    this.#use(path, { count: -1, bytes: 0 });

- name: any-removal-uncounts-recursive-watch
  mistake: The count of recursive watches goes down when any watch ends, so the others stop firing for descendants.
  file: protocol/database/watch-table.ts
  from: |-
    this.#recursiveWatches += recursive(modes) - recursive(watches.get(connection) ?? 0);
  to: |-
    if (modes !== 0) this.#recursiveWatches += recursive(modes) - recursive(watches.get(connection) ?? 0);
    else if (this.#recursiveWatches > 0) this.#recursiveWatches--;

- name: snapshot-ends-at-deleted-znode
  mistake: A snapshot ends at a znode that was deleted after its parent was read, and lacks all later ones.
  file: protocol/database/fuzzy-snapshot.ts
  from: |-
    if (node === undefined) return;
  to: |-
    if (node === undefined) {
      this.#stack.length = 0;
      return;
    }

- name: snapshot-sessions-are-merged
  mistake: Loading a snapshot adds its sessions to those in memory, so sessions that have ended meanwhile come back.
  file: protocol/database/zk-database.ts
  from: |-
    this.clear();
    this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
    this.#sessionsWithTimeouts = new Map(snapshot.sessions);
  to: |-
    const known = this.#sessionsWithTimeouts;
    this.clear();
    this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
    this.#sessionsWithTimeouts = new Map([...known, ...snapshot.sessions]);
