- name: vote-ignores-epoch
  mistake: Votes are compared by zxid and sid only, without the epoch.
  file: protocol/election/vote.ts
  from: |-
    if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  to: ''

- name: latecomer-gets-no-answer
  mistake: Servers that have a leader do not answer a server that looks for one.
  file: protocol/election/fast-leader-election.ts
  from: |-
    } else if (notification.state === 'LOOKING') {
  to: |-
    } else if (notification.state === 'OBSERVING') {

- name: backoff-without-limit
  mistake: The pause between repeated votes begins at its maximum and grows from there.
  file: protocol/election/fast-leader-election.ts
  from: |-
    Math.min(this.#notTimeoutMs * 2,
  to: |-
    Math.max(this.#notTimeoutMs * 2,

- name: closed-connection-kept
  mistake: A server goes on using an election connection that the other side has closed.
  file: protocol/election/quorum-cnx-manager.ts
  from: |-
    (peer.worker = undefined)
  to: |-
    (peer.connecting = undefined)
