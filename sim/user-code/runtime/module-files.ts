/**
 * Finds the files of modules, and compiles each one once into a function. Each process calls that function to get a
 * module of its own. Node's loader cannot do this for ES modules: it needs the event loop, and never frees a module.
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compileFunction, runInThisContext } from 'node:vm';
import type * as JitiPackage from 'jiti';
import { orElse } from '../../kernel/errors.ts';
import { VirtualNode } from './virtual-node.ts';

/** The variables that a module sees. In translated code, those named `jiti…` replace `import` and `import.meta`. */
const VARIABLES = [
  ...(['exports', 'require', 'module', '__filename', '__dirname'] as const),
  ...(['jitiImport', 'jitiImportNow', 'jitiESMResolve', 'jitiMeta'] as const),
];
export type ModuleScope = Readonly<Record<(typeof VARIABLES)[number], unknown>>;
type Body = (scope: ModuleScope) => unknown;

export interface ModuleFile {
  /** The file is an ES module or TypeScript. */
  readonly isTranslated: boolean;
  /** In this file, the default import of CommonJS is the whole `module.exports`, even if that has `__esModule`. */
  readonly importsLikeNode: boolean;
  /** Runs the module at once. Throws if the module has an `await` at its top level. */
  readonly run: Body;
  /** Runs a translated module, and awaits each of its imports. */
  readonly runAsync?: Body;
}

let jiti: JitiPackage.Jiti | undefined;

/** jiti is loaded at its first use, because most tests need no translation. It writes no file. */
function translator(): JitiPackage.Jiti {
  const { createJiti } = createRequire(import.meta.url)('jiti') as typeof JitiPackage;
  const options = { fsCache: false, moduleCache: false, interopDefault: false, sourceMaps: false };
  return (jiti ??= createJiti(import.meta.url, options));
}

const PATHS = new Map<string, string>();

/** Finds the file of a module. `import` and a failed `require` use jiti, which finds `./a.ts` for `./a.js` or `./a`. */
export function findModule(name: string, from: string, kind: 'require' | 'import'): string {
  const key = `${kind}\0${dirname(from)}\0${name}`;
  const path =
    PATHS.get(key) ??
    VirtualNode.outside(() => (kind === 'require' ? asNode(name, from) : undefined) ?? asJiti(name, from));
  // The text names no folder, because an uncaught error is part of the trace.
  if (path === undefined)
    throw Object.assign(
      new Error(`Cannot find module '${name}'. Install it, or replace it with the option \`modules\``),
      { code: kind === 'require' ? 'MODULE_NOT_FOUND' : 'ERR_MODULE_NOT_FOUND' },
    );
  PATHS.set(key, path);
  return path;
}

const asNode = (name: string, from: string): string | undefined =>
  orElse(undefined, () => createRequire(from).resolve(name));

function asJiti(name: string, from: string): string | undefined {
  const url = translator().esmResolve(name, { parentURL: pathToFileURL(from).href, try: true });
  const path = url?.startsWith('file:') === true ? fileURLToPath(url) : url;
  return path !== undefined && existsSync(path) ? realpathSync(path) : undefined;
}

const FILES = new Map<string, { readonly changedMs: number; readonly file: ModuleFile }>();

/** A file that has changed is compiled again, because a test runner may watch files. */
export function moduleFile(path: string): ModuleFile {
  const changedMs = statSync(path).mtimeMs;
  const known = FILES.get(path);
  if (known?.changedMs === changedMs) return known.file;
  const file = VirtualNode.outside(() => compiled(path));
  FILES.set(path, { changedMs, file });
  return file;
}

const TYPESCRIPT = /\.[cm]?tsx?$/;
/** Finds a call of `import`. Comment lines are skipped, because JSDoc types often contain `import(…)`. */
const DYNAMIC_IMPORT = /^(?![ \t]*(?:\*|\/[/*])).*(?<![.\w$])import\s*\(/m;

function compiled(path: string): ModuleFile {
  const source = readFileSync(path, 'utf8').replace(/^\uFEFF?(?:#!.*)?/, '');
  const plain = (run: Body): ModuleFile => ({ isTranslated: false, importsLikeNode: true, run });
  if (path.endsWith('.json'))
    return plain(({ module }) => Object.assign(module as object, { exports: JSON.parse(source) as unknown }));
  const isModule = /\.m[jt]s$/.test(path) || (!/\.c[jt]s$/.test(path) && isInModulePackage(path));
  const script = isModule || TYPESCRIPT.test(path) ? undefined : orSyntaxError(() => bodyOf(source, path));
  if (typeof script === 'function') {
    if (!DYNAMIC_IMPORT.test(source)) return plain(script);
    // CommonJS may have syntax that jiti refuses, and is strict only if it says so.
    const code = orSyntaxError(() => translated(source, path));
    if (typeof code !== 'string') return plain(script);
    return plain(bodyOf(source.includes('use strict') ? code : code.replace(/^"use strict";/, ''), path));
  }
  const code = translated(source, path);
  const now = orSyntaxError(() => bodyOf(withImportsNow(code, source), path));
  return {
    isTranslated: true,
    importsLikeNode: isModule || !TYPESCRIPT.test(path),
    run: typeof now === 'function' ? now : refuseAwait,
    runAsync: bodyOf(asAsync(code), path),
  };
}

const asAsync = (code: string): string => `return (async () => {${code}\n})()`;

/** Makes the imports synchronous. A plain replacement is safe unless the source itself has the name `jitiImport`. */
function withImportsNow(code: string, source: string): string {
  const awaited = 'await jitiImport(';
  const now = '   jitiImportNow(';
  return source.includes('jitiImport') ? replacedInCode(code, awaited, now) : code.replaceAll(awaited, now);
}

/**
 * Replaces `text` where it is code, and leaves it in strings, templates, patterns and comments. V8 tells them apart: a
 * `@` before the text is a syntax error only in code.
 */
function replacedInCode(code: string, text: string, by: string): string {
  const parts = code.split(text);
  const isCode = (gap: number): boolean => {
    const marked = `${parts.slice(0, gap).join(by)} @${by}${parts.slice(gap).join(by)}`;
    return typeof orSyntaxError(() => compileFunction(asAsync(marked))) !== 'function';
  };
  return parts.reduce((before, part, gap) => before + (isCode(gap) ? by : text) + part);
}

function refuseAwait(): never {
  const message = 'this module has an `await` at its top level, so use `await load(…)` instead of `require`';
  throw Object.assign(new Error(message), { code: 'ERR_REQUIRE_ASYNC_MODULE' });
}

function orSyntaxError<T>(work: () => T): T | Error {
  try {
    return work();
  } catch (error) {
    if ((error as Error).name !== 'SyntaxError') throw error;
    return error as Error;
  }
}

/**
 * Translates an ES module or TypeScript with jiti, which keeps each statement on its line. jiti returns a syntax error
 * in the form of code instead of throwing it, and leaves some uses of `import.meta` untranslated.
 */
function translated(source: string, filename: string): string {
  const code = translator().transform({ source, filename, ts: TYPESCRIPT.test(filename), async: true });
  const mistake = /^exports\.__JITI_ERROR__ = (.*)/.exec(code)?.[1];
  if (mistake === undefined) return replacedInCode(code, 'import.meta', 'jitiMeta');
  const { message, line, column } = JSON.parse(mistake) as { message: string; line: number; column: number };
  const error = new SyntaxError(message.trim());
  throw Object.assign(error, { stack: `${String(error)}\n    at ${filename}:${line}:${column + 1}` });
}

/** A test runner may give tests their own `globalThis`. Modules must see it, because a run replaces its globals. */
const contextExtensions = runInThisContext('globalThis') === globalThis ? [] : [globalThis];

function bodyOf(code: string, filename: string): Body {
  const body = compileFunction(code, VARIABLES, { filename, contextExtensions });
  return (scope): unknown =>
    Reflect.apply(
      body,
      scope.exports,
      VARIABLES.map((name) => scope[name]),
    );
}

function isInModulePackage(path: string): boolean {
  const folder = dirname(path);
  const manifest = join(folder, 'package.json');
  if (!existsSync(manifest)) return folder !== path && isInModulePackage(folder);
  return (JSON.parse(readFileSync(manifest, 'utf8').trim()) as { readonly type?: unknown }).type === 'module';
}
