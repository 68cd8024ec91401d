/**
 * Runs the packed package with Node for Windows under Wine, and in the same folder on Linux. It is packed on Linux,
 * because TypeScript's compiler and the bundler need `bcryptprimitives.dll`, which Wine 8 lacks.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { VERSION } from '../../sim/run/version.ts';
import { registryVariables } from '../support/extra-certificates.ts';
import { packed } from '../support/packed-files.ts';
import { newFolder } from '../support/reports/real-command-line.ts';

type Variables = Readonly<Record<string, string | undefined>>;

interface Ended {
  readonly status: number | null;
  /** Both outputs, with the line ends of Linux. */
  readonly output: string;
}

/** This limit only ends what hangs, which Vitest cannot do during a synchronous call. */
const HANGS_MS = 10 * 60_000;

/** Wine shows the root of Linux as the drive Z. */
export const windowsPath = (path: string): string => `Z:${path.replaceAll('/', '\\')}`;

/** Wine 8's cmd.exe ends without a word in the batch files that npm writes for commands, so npx starts nothing. */
export const ZABSIM = 'node node_modules/zabsim/dist/bin/zabsim.cjs';
export const withoutNpx = (line: string): string => line.replace('npx zabsim', ZABSIM);

const withoutTestRunner = (): Variables => ({
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(VITEST|NODE_ENV|npm_|ZABSIM|GITHUB_|FORCE_COLOR)/i.test(name),
    ),
  ),
  NO_COLOR: '1',
  ZABSIM_PROGRESS: '0',
  npm_config_update_notifier: 'false',
});

/**
 * Returns Node for Windows with one byte changed, so that Wine 8 can start it. V8 looks up `VirtualAlloc2` by name, and
 * then expects placeholder reservations to work (`OS::CanReserveAddressSpace`). Wine 8 has the function but not the
 * placeholders, so Node dies with "Fatal process out of memory". With the name misspelled, V8 takes the path that it
 * has for older versions of Windows.
 */
function nodeForWine(): Buffer {
  const file = join(process.env.WINDOWS_NODE_HOME ?? '', 'node.exe');
  if (!existsSync(file)) throw new Error('Set WINDOWS_NODE_HOME to a folder with node.exe, as .ci/run does.');
  const program = readFileSync(file);
  program.write('_', program.indexOf('VirtualAlloc2\0'));
  return program;
}

export class WineProject {
  readonly #parent = newFolder();
  readonly #node = join(this.#parent, 'node');
  readonly folder = join(this.#parent, 'my app (copy)');

  /** Creates a Windows of its own, and a project with the package and these files. */
  install(files: Readonly<Record<string, string>>): void {
    mkdirSync(this.#node);
    writeFileSync(join(this.#node, 'node.exe'), nodeForWine());
    renameSync(newFolder({ 'package.json': '{}', ...files }), this.folder);
    mkdirSync(join(this.#parent, 'wine'));
    // Node refuses Windows 7, which Wine 8 imitates by default.
    this.#wine(['wine', 'winecfg', '-v', 'win10']);
    // npm cannot download under Wine 8, which lacks an option of TCP keep-alive.
    const variables = { ...registryVariables(), TARBALL: packed().tarball };
    const install = `npm install --prefer-offline --no-audit ./zabsim-${VERSION}.tgz`;
    succeed(this.sh(`cp "$TARBALL" . && ${install}`, variables));
  }

  /** Runs a line in cmd.exe, in the project. The line is in a batch file, so a literal `%` must be doubled. */
  cmd(line: string, variables: Variables = {}): Ended {
    const output = join(this.#parent, 'output.txt');
    rmSync(output, { force: true });
    writeFileSync(join(this.#parent, 'line.cmd'), `@echo off\r\n${line}\r\n`);
    // Under Wine, Node throws EBADF for a pipe of Linux, so cmd.exe itself opens the input and the output.
    const status = this.#wine(['wine', 'cmd', '/c', '..\\line.cmd > ..\\output.txt 2>&1 < nul'], variables);
    return { status, output: readFileSync(output, 'utf8').replaceAll('\r\n', '\n') };
  }

  /** Runs a line in the shell of Linux, in the project. */
  sh(line: string, variables: Variables = {}): Ended {
    const env = { ...withoutTestRunner(), ...variables };
    const options = { shell: true, cwd: this.folder, env, encoding: 'utf8', timeout: HANGS_MS } as const;
    const { status, stdout, stderr } = spawnSync(line, options);
    return { status, output: stdout + stderr };
  }

  /** Waits until the services of this Windows have ended, because they write to its folder until then. */
  close(): void {
    if (existsSync(this.folder)) this.#wine(['wineserver', '--wait']);
  }

  #wine([program = '', ...words]: readonly string[], variables: Variables = {}): number | null {
    const env = {
      ...withoutTestRunner(),
      WINEPREFIX: join(this.#parent, 'wine'),
      WINEPATH: windowsPath(this.#node),
      WINEDEBUG: '-all',
      // Wine would offer to download .NET and a browser, and would add entries to the user's menus.
      WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
      XDG_CACHE_HOME: undefined,
      ...variables,
    };
    const { status, error } = spawnSync(program, words, {
      cwd: this.folder,
      env,
      stdio: 'ignore',
      timeout: HANGS_MS,
    });
    if (error !== undefined) throw new Error(`${error.message}. The test needs Debian's wine and wine64.`);
    return status;
  }
}

function succeed({ status, output }: Ended): void {
  if (status !== 0) throw new Error(output);
}
