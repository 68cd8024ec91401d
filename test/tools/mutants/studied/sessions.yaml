- name: refused-connections-stay-counted
  mistake: A connection that ends before it has a session still counts for maxClientCnxns.
  file: protocol/server/server-cnxn-factory.ts
  from: |-
    removeFrom(this.#byHost, cnxn.remoteHost, cnxn);
  to: |-
    if (cnxn.sessionId !== NO_SESSION) removeFrom(this.#byHost, cnxn.remoteHost, cnxn);

- name: reconnect-does-not-extend-session
  mistake: The leader confirms the session of a client that connects again, but does not extend it.
  file: protocol/server/primary-zookeeper-server.ts
  from: |-
    const isValid = this.sessionTracker.touchSession(id, timeOut);
  to: |-
    const isValid = this.sessionTracker.checkSession(id, undefined) === 0;

- name: requests-dropped-during-upgrade
  mistake: A learner drops the requests of a session that is no longer local and not yet global.
  file: protocol/server/learner-session-tracker.ts
  from: |-
    if (!this.#isGlobalSession(id) && !this.#local.isUpgradingSession(id)) return false;
  to: |-
    if (!this.#isGlobalSession(id)) return false;
