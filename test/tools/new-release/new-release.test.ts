/** Tests the tool on small Java sources of our own, which imitate ZooKeeper's idioms. Nothing is downloaded. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createZipArchiveSync, ZipEntry } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { newFolder } from '../../support/reports/real-command-line.ts';
import { classChanges } from './classes.ts';
import { contradictions, type Decisions, DECISIONS_FILE, NO_DECISIONS, parseDecisions } from './decisions.ts';
import { classesOf, type Defect, knownDefects } from './defects.ts';
import { type JavaFile, parseJava } from './java-file.ts';
import { JavaNames, type OwnFile } from './mentions.ts';
import { readRelease, type ReleaseSource } from './release.ts';
import { type Knowledge, review } from './review.ts';

/** The bodies of classes, by their names below `org.apache.zookeeper`. */
type Bodies = Readonly<Record<string, string>>;

const filesOf = (bodies: Bodies): JavaFile[] =>
  Object.entries(bodies).map(([name, body]) =>
    parseJava(`org/apache/zookeeper/${name}.java`, `public class ${name.replace(/.*\//, '')} { ${body} }`),
  );

const release = (version: string, bodies: Bodies): ReleaseSource => ({
  version,
  files: filesOf(bodies),
  poms: [],
  classFileVersion: 52,
});

const NOTHING: Knowledge = { own: [], defects: [], decisions: NO_DECISIONS };

/** The rows below a title of the report, with ` | ` between their cells. */
function rowsBelow(title: string, lines: readonly string[]): string[] {
  const start = lines.findIndex((line) => line.startsWith(title));
  expect(start, `the section ${title}`).toBeGreaterThan(0);
  return lines
    .slice(start + 1, lines.indexOf('', start))
    .map((line) => line.trim().replaceAll(/ {2,}/g, ' | '));
}

const rowsOf = (title: string, before: Bodies, after: Bodies, own: readonly OwnFile[] = []): string[] =>
  rowsBelow(title, review(release('3.9.3', before), release('3.9.4', after), { ...NOTHING, own }).lines);

describe('the changed classes of a new release', () => {
  const membersBetween = (before: string, after: string): string[] =>
    classChanges([parseJava('A.java', before)], [parseJava('A.java', after)]).flatMap(({ members }) =>
      members.map(({ kind, name }) => `${kind} ${name}`),
    );

  it.each([
    ['comments', 'class A { /* "old */ int a; }', "class A { // it's new\n int a; }"],
    ['spaces', 'class A { int f(){return 1;} }', 'class A {\n  int f() {\n    return 1;\n  }\n}'],
    ['a wrapped string', 'class A { String s = "ab"; }', 'class A { String s = "a"\n + "b"; }'],
    [
      'an indented text block',
      'class A { String s = """\n a\n b"""; }',
      'class A { String s = """\n   a\n   b"""; }',
    ],
    ['an import for Javadoc', 'import a.B; class A {}', 'import c.D; import a.B; class A {}'],
  ])('leave out a class that differs only in %s', (_, before, after) => {
    expect(membersBetween(before, after)).toEqual([]);
  });

  it.each([
    ['changed url', 'class A { String url = "a://b"; }', 'class A { String url = "a://c"; }'],
    ['changed s', 'class A { String s = "a b"; }', 'class A { String s = "a  b"; }'],
    [
      'changed f',
      'class A { @On("x") char f() { return \'}\'; } int g; }',
      'class A { @On("x") char f() { return \'{\'; } int g; }',
    ],
    ['changed f', 'class A { int f() { return a++ + b; } }', 'class A { int f() { return a + ++b; } }'],
    [
      'changed B.run',
      'class A { class B { void run() {} } }',
      'class A { class B { void run() { go(); } } }',
    ],
    ['changed E', 'class A { enum E { X(1); int n; } }', 'class A { enum E { X(1), Y(2); int n; } }'],
    ['changed all', 'class A { int[] all = { 1 }; }', 'class A { int[] all = { 2 }; }'],
    ['new g', 'class A { void f() {} }', 'class A { void f() {} <T> T g(T t) { return t; } }'],
    ['removed f', 'class A { void f() {} }', 'class A {}'],
    ['changed <imports>', 'import a.B; class A extends B {}', 'import c.B; class A extends B {}'],
    ['changed <order>', 'class A { int a = f(); int b = f(); }', 'class A { int b = f(); int a = f(); }'],
  ])('report "%s" for %s', (expected, before, after) => {
    expect(membersBetween(before, after)).toEqual([expected]);
  });

  it('are listed apart from new and removed ones', () => {
    const titles = ['Changed classes', 'New classes', 'Removed classes'];
    const rows = titles.map((title) =>
      rowsOf(title, { 'server/Old': '', Same: '' }, { Fresh: '', Same: '' }),
    );
    expect(rows).toEqual([[], ['Fresh'], ['server.Old']]);
  });

  it('come with the Zabsim files whose comments name them or a changed method', () => {
    const own = Object.entries({
      'sim/method.ts': '/** Mirrors Leader.lead. */',
      'sim/bare.ts': 'go(); // As in tryToCommit.',
      'sim/class.ts': '/**\n * Waits, as\n * Leader does.\n */',
      'protocol/leader.ts': '',
      'sim/Hook.java': 'hook("quorum/Leader");',
      'sim/english.ts': '/** Leader and followers agree. */',
      'sim/code.ts': 'new Leader().tryToCommit();',
      'sim/unchanged.ts': '// See processAck.',
    }).map(([path, text]) => ({ path, text }));
    const leader = (body: string) => ({
      Leader: `void lead() {${body}} void tryToCommit() {${body}} void processAck() {}`,
    });
    expect(rowsOf('Changed classes', leader(''), leader('go();'), own)).toEqual([
      'Leader',
      'members | ~lead ~tryToCommit',
      'member in | sim/method.ts: lead',
      'member in | sim/bare.ts: tryToCommit',
      'class in | sim/class.ts, protocol/leader.ts, sim/Hook.java',
    ]);
  });
});

describe('the settings of a new release', () => {
  it('list a key as changed only if its own branch of the parser differs', () => {
    const parser = (tick: string, more = '') => ({
      Config: `void parse() { if (key.equals("tickTime")) { t = ${tick}; } else if (key.equals("initLimit")) { i = v; } ${more} }`,
    });
    expect(rowsOf('Keys', parser('v'), parser('2 * v', 'else if (key.equals("colour")) { c = v; }'))).toEqual(
      ['new | colour | not listed | Config.parse', 'changed | tickTime | simulated | Config.parse'],
    );
  });

  it('include a key that is built from the prefix of each subclass', () => {
    const prefixes = {
      One: 'String prefix() { return "zookeeper.a."; }',
      Two: 'String prefix() { return "zookeeper.b."; }',
    };
    expect(
      rowsOf('Keys', { ...prefixes, Base: 'final String key = prefix() + "size";' }, prefixes).filter((row) =>
        row.includes('size'),
      ),
    ).toEqual([
      'removed | zookeeper.a.size | not listed | Base',
      'removed | zookeeper.b.size | not listed | Base',
    ]);
  });

  it('show a default that changed in a constant of another class, or while its read moved', () => {
    const reader = 'void f() { a = Integer.getInteger(Keys.SIZE, Keys.USUAL); }';
    const keys = (usual: number) => `static final String SIZE = "size"; static final int USUAL = ${usual};`;
    const before = { Keys: keys(1), A: reader, B: 'long wait = Long.getLong("wait", 0);' };
    const after = { Keys: keys(2), A: reader, C: 'long wait = Long.getLong("wait", 5 * 60);' };
    expect(rowsOf('Defaults', before, after)).toEqual([
      'changed | Keys.USUAL | 1 → 2',
      'changed | size | 1 → 2',
      'changed | wait | 0 → 5 * 60',
    ]);
  });

  it('show under ports a changed default port, a new listener, and a key that starts one', () => {
    const web = (port: number, read: string) => ({
      'server/Web': `int port = ${port}; int support = ${port}; void start() { socket.bind(); }`,
      'server/Main': `void run() { if (${read}) new Web(); }`,
    });
    const after = {
      ...web(81, 'c.getBoolean("web", false)'),
      'server/Spy': 'void f() { new ServerSocket(); }',
    };
    expect(rowsOf('Ports', web(80, 'c.getBoolean("web", true)'), after)).toEqual([
      'changed | web | Main.run',
      'default | Web.port | 80 → 81',
      'default | web | true → false',
      'code | Spy.f | +ServerSocket',
    ]);
  });
});

describe('the log lines of a new release', () => {
  const logging = (statements: string) => ({ QuorumPeerMain: `void f() { ${statements} }` });

  it('show that `zabsim logs` reads a line before its rewording, and no longer after it', () => {
    expect(
      rowsOf(
        'Log lines',
        logging('LOG.info("Starting quorum peer");'),
        logging('LOG.warn("Starting a quorum peer");'),
      ),
    ).toEqual([
      'READ | was | QuorumPeerMain | info | Starting quorum peer',
      'is now | QuorumPeerMain | warn | Starting a quorum peer',
    ]);
  });

  it('include exception messages as whole lines, but no debug lines', () => {
    const after = logging(
      'LOG.debug("Counting sheep"); throw new IOException("Sheep " + id(1, 2) + " is black");',
    );
    expect(rowsOf('Log lines', logging(''), after)).toEqual([
      'new | QuorumPeerMain | throw | Sheep {} is black',
    ]);
  });

  it('are followed by other strings that are gone although Zabsim quotes them', () => {
    const own = [{ path: 'sim/threads.ts', text: "const NAME = 'SheepCounter';" }];
    expect(
      rowsOf('Strings', logging('name("SheepCounter"); name("GoatCounter");'), logging(''), own),
    ).toEqual(['QuorumPeerMain | "SheepCounter" | sim/threads.ts']);
  });
});

describe('the report on a new release', () => {
  it('lists metrics that are new, gone or of another type', () => {
    const before = { M: 'M() { c.getCounter("a"); c.getCounter("b"); c.getCounter("same"); }' };
    const after = {
      M: 'static final String C = "c"; M() { c.getSummary("a", 1); c.registerGauge(C, g); c.getCounter("same"); }',
    };
    expect(rowsOf('Metrics', before, after)).toEqual([
      'changed | a | Counter → Summary',
      'removed | b | Counter',
      'new | c | Gauge',
    ]);
  });

  it('lists new commands with their interface', () => {
    const after = {
      'server/admin/Commands': 'class Nap { Nap() { super(Arrays.asList("nap", "doze"), true); } }',
      'server/command/Words': 'int wake = ByteBuffer.wrap("wake".getBytes()).getInt();',
    };
    expect(rowsOf('Commands', {}, after)).toEqual([
      'new | doze | admin server',
      'new | nap | admin server',
      'new | wake | four-letter word',
    ]);
  });

  /** Reads a release from artifacts that have these versions. */
  function packed(
    version: string,
    library: string,
    major: number,
    juteMembers: string,
    metricsPort?: string,
  ): ReleaseSource {
    const folder = newFolder();
    const write = (name: string, content: string | Buffer): void =>
      writeFileSync(join(folder, name), content);
    const jar = (name: string, content: Buffer): Buffer =>
      Buffer.concat([...createZipArchiveSync([ZipEntry.createSync(name, content)])]);
    const dependency = (name: string, more = ''): string =>
      `<dependency><groupId>g</groupId><artifactId>${name}</artifactId>${more}</dependency>`;
    const tests = dependency('junit', `<version>${library}</version><scope>test</scope>`);
    const managed = `<dependencies>${dependency('lib', '<version>${lib}</version>')}</dependencies>`;
    write(
      'zookeeper-sources.jar',
      jar('org/apache/zookeeper/A.java', Buffer.from(`class A { int a = ${major}; }`)),
    );
    write('zookeeper.jar', jar('A.class', Buffer.from([0xca, 0xfe, 0xba, 0xbe, 0, 0, 0, major])));
    write(
      'zookeeper.pom',
      `<project><dependencies>${dependency('lib', '<scope>provided</scope>')}${tests}</dependencies></project>`,
    );
    write(
      'parent.pom',
      `<project><properties><lib>${library}</lib></properties><dependencyManagement>${managed}</dependencyManagement></project>`,
    );
    write(
      'jute.txt',
      `Compiled from "Ping.java"\npublic class org.apache.zookeeper.proto.Ping {\n${juteMembers}\n}\n`,
    );
    if (metricsPort !== undefined) {
      const code = `class P { void configure() { port = c.getProperty("httpPort", "${metricsPort}"); } }`;
      write(
        'zookeeper-prometheus-metrics-sources.jar',
        jar('org/apache/zookeeper/P.java', Buffer.from(code)),
      );
      write('zookeeper-prometheus-metrics.pom', '<project/>');
    }
    return readRelease(version, folder);
  }

  it('reads the module for Prometheus too', () => {
    const on = (version: string, port: string): ReleaseSource => packed(version, '1.0', 52, '', port);
    const { lines } = review(on('3.9.3', '7000'), on('3.9.4', '-1'), NOTHING);
    expect(lines.join('\n')).toMatch(/httpPort +"7000" → "-1"/);
  });

  it('reads classes, wire records, dependencies and the class-file version from the artifacts', () => {
    const older = packed('3.9.3', '1.0', 52, '  static int access$000(int);');
    const { lines } = review(older, packed('3.9.4', '2.0', 61, '  private java.lang.String path;'), NOTHING);
    expect(rowsBelow('Changed classes', lines)).toEqual([
      'A',
      'members | ~a',
      'proto.Ping',
      'members | +path',
    ]);
    expect(rowsBelow('Dependencies', lines)).toEqual([
      'changed | class-file version | 52 (Java 8) → 61 (Java 17)',
      'changed | g:lib | 1.0 provided → 2.0 provided',
    ]);
  });
});

const DEFECT: Defect = {
  issue: 'BUG-1',
  does: 'It hangs.',
  behaviours: ['hangs'],
  loggedBy: [],
  versions: ['3.9.3', '3.9.4'],
};

describe('the classes of a known defect', () => {
  const names = new JavaNames(filesOf({ DataTree: '', FileSnap: '', ACL: '' }));

  it.each([
    [
      'the comment at its branch',
      'protocol/a.ts',
      '  /** FileSnap.save */\n  g() {}\n  /** DataTree.add */\n  f() { if (release.hangs) return; }',
    ],
    [
      'the head of the file with its branch',
      'protocol/a.ts',
      '/** DataTree. */\nexport class A {\n  /** Adds. */\n  f() { release.hangs; }\n}',
    ],
    [
      'a comment that cites its issue',
      'sim/a.ts',
      '// DataTree hangs (BUG-1).\nf();\n// FileSnap hangs (BUG-12).',
    ],
    ['its scenario', 'scenarios/history/BUG-1.yaml', 'description: DataTree loses an ACL.'],
  ])('include those that %s names, and no others', (_, path, text) => {
    expect(classesOf(DEFECT, [{ path, text }], names)).toEqual(['DataTree']);
  });

  it('include those that its record names, and those that log its messages', () => {
    expect(
      classesOf({ ...DEFECT, does: 'The DataTree hangs.', loggedBy: ['FileSnap.save'] }, [], names),
    ).toEqual(['DataTree', 'FileSnap']);
  });
});

describe('the decision on a known defect', () => {
  const CHANGED = { loggedBy: ['DataTree.add'] };
  const SAME = { loggedBy: ['FileSnap.save'] };
  const ENDED = { versions: ['3.9.3'] };
  const OPEN = { open: { 'BUG-1': 'Only a counter is new.' } };
  const FIXED = { fixed: { 'BUG-1': 'It has a timeout now.' } };

  function verdict(defect: Partial<Defect>, decisions: Partial<Decisions>, newer = '3.9.4'): string {
    const { status, lines } = review(
      release('3.9.3', { DataTree: '', FileSnap: '' }),
      release(newer, { DataTree: 'int a;', FileSnap: '' }),
      {
        own: [],
        defects: [{ ...DEFECT, ...defect }],
        decisions: { ...NO_DECISIONS, ...decisions },
      },
    );
    return `${status} ${lines.at(-1)}`;
  }

  it.each([
    ['its class changed', CHANGED],
    ['it has no known class', {}],
    ['its range ends although its class is unchanged', { ...SAME, ...ENDED }],
  ])('is demanded if %s', (_, defect) => {
    expect(verdict(defect, {})).toMatch(/^1 ✘ Undecided defects: 1\./);
  });

  it.each([
    ['its class is unchanged', SAME, {}],
    ['the older release lacks the defect', { ...CHANGED, versions: ['3.9.2', '3.9.4'] }, {}],
    ['it is decided as open, and its range continues', CHANGED, OPEN],
    ['it is decided as fixed, and its range ends', { ...CHANGED, ...ENDED }, FIXED],
  ])('lets the tool pass if %s', (_, defect, decisions) => {
    expect(verdict(defect, decisions)).toMatch(/^0 ✔/);
  });

  it.each([
    ['is decided as fixed, but its ranges include 3.9.4', CHANGED, FIXED],
    ["is decided as open, but its ranges don't include 3.9.4", { ...CHANGED, ...ENDED }, OPEN],
    ['is listed as both fixed and open', CHANGED, { ...OPEN, ...FIXED }],
    ["has a decision, but its ranges don't include 3.9.3", { versions: ['3.9.4'] }, OPEN],
    ["has a decision, but isn't a known defect", { ...SAME, issue: 'BUG-2' }, OPEN],
  ])('fails the tool if the defect %s', (problem, defect, decisions) => {
    expect(verdict(defect, decisions)).toBe(`1 ✘ BUG-1 ${problem}.`);
  });

  it("doesn't let the tool pass before Zabsim knows the newer release", () => {
    expect(verdict(CHANGED, OPEN, '3.99.0')).toMatch(/^1 ✘ 3.99.0 isn't in protocol\/release\/versions.ts/);
  });

  it.each([
    ['has no reason', '3.9.3 to 3.9.4: { open: { BUG-1: " " } }', 'a decision needs a reason'],
    ['is neither fixed nor open', '3.9.3 to 3.9.4: { maybe: { BUG-1: Unclear. } }', 'maybe'],
    ['is stated twice', '3.9.3 to 3.9.4: { open: { BUG-1: A., BUG-1: B. } }', 'unique'],
  ])('is rejected if it %s', (_, text, message) => {
    expect(() => parseDecisions(text)).toThrow(message);
  });

  it('agrees with the recorded ranges, for each decision in the repository', () => {
    const all = Object.entries(parseDecisions(readFileSync(DECISIONS_FILE, 'utf8')));
    const problems = all.flatMap(([heading, decisions]) => {
      const [older = '', newer = ''] = heading.split(' to ');
      return contradictions(decisions, knownDefects(), { older, newer });
    });
    expect([all.length > 0, problems]).toEqual([true, []]);
  });
});

describe('npm run tool -- new-release', () => {
  it.each([
    ['3.9.3', 'expected two full version numbers'],
    ['3.9.4 3.9.3', "3.9.3 isn't newer than 3.9.4"],
    ['3.4.14 3.9.3', '3.4.14 is too old'],
    ['3.6.9 3.9.3', "Zabsim doesn't know 3.6.9"],
  ])('refuses the arguments %s before it downloads anything', (words, message) => {
    const { status, stderr } = spawnSync(
      process.execPath,
      ['test/tools/new-release/main.ts', ...words.split(' ')],
      { encoding: 'utf8' },
    );
    expect([status, stderr]).toEqual([2, expect.stringContaining(`error: ${message}`)]);
  });
});
