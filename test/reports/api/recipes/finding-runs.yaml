# The faults that find each wrong recipe. `npm run tool -- recipes 0 --store` writes this file.
paused holder:
  seed: '145339509'
  timeline:
    - { at: 1028ms, expire: bob }
    - { when: { event: invoked, on: bob, since: 299ms }, after: 3ms, disconnect: [alice, all] }
    - { when: { event: invoked, on: bob, count: 3, since: 846ms }, after: 5ms, disconnect: [alice, all] }
    - { at: 1675ms, pause: majority, for: 299ms }
    - { at: 2530ms, pause: any server, for: 5317ms }
lock of one znode:
  seed: '527557656'
  timeline:
    - {
        when: { event: invoked, on: alice, count: 3, since: 932ms },
        after: 5ms,
        pause: any server,
        for: 300ms,
      }
    - { at: 3316ms, crash: leader, restartAfter: 253ms }
    - { when: { event: watchEvent, on: bob, count: 3, since: 115ms }, after: 5ms, pause: leader, for: 120ms }
CURATOR-45:
  seed: '1670086608'
  timeline:
    - {
        when: { event: watchEvent, on: alice, count: 2, since: 2094ms },
        after: 2ms,
        crash: alice,
        restartAfter: 188ms,
      }
    - { when: { event: entered, on: alice, count: 3, since: 2107ms }, after: 3ms, disconnect: [bob, all] }
    - { when: { event: invoked, on: alice, since: 1333ms }, after: 10ms, isolate: bob, for: 300ms }
    - {
        when: { event: answered, on: alice, count: 3, since: 2862ms },
        after: 5ms,
        pause: majority,
        for: 203ms,
      }
    - {
        when: { event: invoked, with: { body: create }, on: alice, count: 3 },
        slowDisk: all,
        fsync: 48ms,
        for: 300ms,
      }
    - { then: 2ms, disconnect: [alice, all] }
'go-zookeeper #229':
  seed: '523583571'
  timeline:
    - { when: { event: invoked, with: { body: create }, on: bob, count: 2 }, stallDisk: all, for: 300ms }
    - { then: 2ms, disconnect: [bob, all] }
'zk-ruby #49':
  seed: '2105254890'
  timeline:
    - { at: 1246ms, crash: alice, restartAfter: 150ms }
    - { when: { event: invoked, on: alice, since: 2376ms }, after: 3ms, crash: all, restartAfter: 4ms }
    - { at: 867ms, stallDisk: all, for: 1432ms }
'kazoo #563':
  seed: '289223048'
  timeline:
    - { at: 1624ms, disconnect: [bob, all] }
'kazoo #650':
  seed: '1136296226'
  timeline:
    - { when: { event: keeperState, on: alice, count: 2, since: 710ms }, disconnect: [bob, all] }
    - { at: 940ms, disconnect: [alice, all] }
    - { when: { event: watchEvent, on: bob, since: 3309ms }, after: 1ms, pause: majority, for: 300ms }
    - { when: { event: invoked, on: bob, count: 3, since: 966ms }, disconnect: [alice, all] }
    - { at: 1459ms, isolate: alice, for: 2328ms }
    - { when: { event: invoked, on: alice, count: 2 }, slowDisk: all, fsync: 97ms, for: 300ms }
    - { then: 2ms, disconnect: [alice, all] }
ZOOKEEPER-2931:
  seed: '1190282642'
  timeline:
    - { at: 2209ms, isolate: bob, for: 2913ms }
    - { when: { event: entered, on: alice, since: 306ms }, after: 2ms, isolate: any server, for: 58ms }
    - { when: { event: invoked, on: alice, count: 3, since: 1729ms }, disconnect: [alice, all] }
Curator 6584f51f:
  seed: '319726320'
  timeline:
    - { at: 911ms, isolate: any server, for: 83ms }
    - { when: { event: keeperState, on: bob, count: 2, since: 478ms }, after: 10ms, disconnect: [alice, all] }
    - { at: 1076ms, crash: any server, restartAfter: 2ms }
Curator 8dc0283e:
  seed: '807346265'
  timeline:
    - { at: 2084ms, isolate: bob, for: 3807ms }
    - { at: 1364ms, pause: all, for: 3444ms }
deposed leader:
  seed: '1667478766'
  timeline:
    - { when: { event: entered, on: carol, count: 2, since: 1696ms }, after: 2ms, expire: bob }
CURATOR-696:
  seed: '1638649123'
  timeline:
    - { when: { event: answered, on: bob, since: 455ms }, isolate: bob, for: 300ms }
    - { when: { event: keeperState, on: bob, count: 2, since: 2261ms }, after: 1ms, isolate: all, for: 98ms }
    - { at: 2881ms, crash: all, restartAfter: 4094ms }
CURATOR-653:
  seed: '862007148'
  timeline:
    - { at: 2628ms, crash: majority, restartAfter: 1604ms }
CURATOR-645:
  seed: '737234070'
  timeline:
    - { at: 3013ms, crash: bob, restartAfter: 210ms }
    - { when: { event: invoked, on: alice, count: 2, since: 2734ms }, after: 5ms, disconnect: [alice, all] }
    - { at: 1504ms, disconnect: [alice, all] }
CURATOR-358:
  seed: '2093687740'
  timeline:
    - { at: 2808ms, pause: bob, for: 2148ms }
CURATOR-18:
  seed: '367511059'
  timeline:
    - { when: { event: entered, on: bob, count: 3, since: 1651ms }, after: 3ms, pause: bob, for: 296ms }
    - { at: 2425ms, pause: any server, for: 414ms }
    - { at: 2180ms, pause: alice, for: 117ms }
    - { when: { event: answered, on: alice, since: 1179ms }, after: 10ms, isolate: any server, for: 300ms }
    - { at: 956ms, slowDisk: all, fsync: 41ms, for: 4947ms }
missed change:
  seed: '847746241'
  timeline:
    - { at: 2478ms, isolate: bob, for: 5737ms }
    - { when: { event: invoked, on: alice, count: 3 }, slowDisk: all, fsync: 73ms, for: 300ms }
    - { then: 2ms, disconnect: [alice, all] }
'kazoo #58':
  seed: '77093813'
  timeline:
    - { when: { event: invoked, on: bob, count: 2, since: 1925ms }, after: 1ms, pause: alice, for: 191ms }
    - { at: 2543ms, pause: bob, for: 89ms }
    - { at: 696ms, expire: bob }
    - { when: { event: invoked, on: alice, count: 3, since: 1961ms }, after: 5ms, isolate: bob, for: 42ms }
Curator 127efd5e:
  seed: '1188430477'
  timeline:
    - { at: 1845ms, pause: bob, for: 166ms }
    - { at: 3235ms, isolate: bob, for: 1792ms }
    - { when: { event: entered, on: bob, count: 3, since: 2353ms }, after: 3ms, expire: bob }
    - { at: 2645ms, expire: alice }
    - {
        when: { event: entered, on: bob, count: 3, since: 1516ms },
        after: 5ms,
        crash: bob,
        restartAfter: 300ms,
      }
'Dubbo #5125':
  seed: '250422546'
  timeline:
    - { at: 1870ms, crash: alice, restartAfter: 6ms }
    - { when: { event: invoked, on: alice, count: 2, since: 2478ms }, expire: bob }
    - { at: 3306ms, crash: bob, restartAfter: 1ms }
    - {
        when: { event: invoked, with: { body: create }, on: bob, count: 3, since: 342ms },
        slowDisk: all,
        fsync: 24ms,
        for: 300ms,
      }
    - { then: 5ms, disconnect: [bob, all] }
CURATOR-623:
  seed: '1040211044'
  timeline:
    - { at: 1092ms, isolate: leader, for: 2300ms }
    - { at: 2504ms, crash: any server, restartAfter: 3011ms }
    - { at: 2747ms, expire: bob }
    - { when: { event: keeperState, on: alice, count: 3, since: 1030ms }, isolate: bob, for: 145ms }
    - { at: 1141ms, isolate: leader, for: 1208ms }
'Curator #1290':
  seed: '163395098'
  timeline:
    - { when: { event: answered, on: alice, count: 3, since: 693ms }, disconnect: [bob, all] }
    - {
        when: { event: keeperState, on: alice, count: 2, since: 1676ms },
        after: 1ms,
        isolate: leader,
        for: 300ms,
      }
    - { when: { event: invoked, on: bob, count: 2, since: 3186ms }, after: 2ms, isolate: bob, for: 89ms }
    - { when: { event: invoked, on: bob, count: 3, since: 2986ms }, isolate: any server, for: 300ms }
    - { at: 2202ms, crash: any server, restartAfter: 2353ms }
