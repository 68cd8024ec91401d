- name: multi-does-not-upgrade
  mistake: A multi upgrades a local session only if all its operations create ephemeral nodes.
  file: protocol/server/zookeeper-server.ts
  from: |-
    body.ops.some(createsEphemeralNode)
  to: |-
    body.ops.every(createsEphemeralNode)

- name: old-connection-stays-open
  mistake: When a client connects again to the same server, its old connection stays open.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    this.closeSession(request.sessionId);
  to: ''

- name: throttled-for-ever
  mistake: A connection stays throttled if the server is still overloaded at its last reply.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    cnxn.outstanding > 0 &&
  to: |-
    cnxn.outstanding >= 0 &&

- name: events-need-write
  mistake: A client gets watch events if it may write the znode, not if it may read it.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    permits(acl, Perms.READ, cnxn.authInfo)
  to: |-
    permits(acl, Perms.WRITE, cnxn.authInfo)

- name: owner-not-checked
  mistake: The leader accepts requests from a server that the session has left.
  file: protocol/server/session-tracker.ts
  from: |-
    return owner === undefined || session.owner === owner ? ErrorCode.OK : ErrorCode.SESSIONMOVED;
  to: |-
    return ErrorCode.OK;
