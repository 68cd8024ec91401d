- name: one-shot-takes-persistent-along
  mistake: >-
    When a standard watch fires, the persistent watch of the same connection on that znode is removed with
    it.
  file: protocol/database/watch-table.ts
  from: |-
    this.#set(path, connection, modes & ~STANDARD);
  to: |-
    if ((modes & STANDARD) !== 0) this.#set(path, connection, 0);

- name: child-watch-misses-deletion
  mistake: >-
    After a reconnect, a child watch on a znode that was deleted meanwhile is set again instead of fired.
  file: protocol/database/set-watches.ts
  from: |-
    if (node === undefined) fire('NodeDeleted', path);
    else if (node.pzxid <= relativeZxid) watches.addChildWatch(path, connection);
  to: |-
    if (node === undefined || node.pzxid <= relativeZxid) watches.addChildWatch(path, connection);

- name: child-event-checks-child-acl
  mistake: >-
    After a delete, NodeChildrenChanged goes to those who may read the deleted child, not its parent.
  file: protocol/database/watch-manager.ts
  from: |-
    }
    this.#childrenChanged(parentName, parent, zxid);
  to: |-
    }
    this.#childrenChanged(parentName, node, zxid);
