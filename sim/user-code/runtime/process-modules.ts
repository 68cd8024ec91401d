import { createRequire, isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { findModule, type ModuleFile, moduleFile, type ModuleScope } from './module-files.ts';
import { VirtualNode } from './virtual-node.ts';

const nodeRequire = createRequire(import.meta.url);
const SHARED = new Map<string, object>();

/** What CommonJS calls `module`. */
interface Module {
  readonly id: string;
  readonly filename: string;
  readonly path: string;
  readonly paths: readonly string[];
  readonly parent: Module | undefined;
  readonly children: readonly Module[];
  readonly require: (name: string) => unknown;
  exports: unknown;
  loaded: boolean;
}

/** A translated module that is waiting for its imports, or at an `await` of its own. */
interface Loading {
  done?: Promise<unknown>;
  readonly awaited: Set<Module>;
}

/** The modules of one simulated process. Nothing else refers to them, so their memory is freed with the process. */
export class ProcessModules {
  readonly #main: Module;
  readonly #replaced: Readonly<Record<string, unknown>>;
  /** This is `require.cache`. */
  readonly #cache = Object.create(null) as Record<string, Module | undefined>;
  readonly #files = new Map<Module, ModuleFile>();
  readonly #loading = new Map<Module, Loading>();

  /** `require` and `load` find modules as an import in the file `base` would. */
  constructor(base: string, replaced: Readonly<Record<string, unknown>>) {
    this.#replaced = replaced;
    this.#main = this.#newModule(base, undefined);
  }

  readonly require = (name: string): unknown => this.#require(name, this.#main);
  readonly load = (name: string): Promise<unknown> => this.#import(name, this.#main);

  #require(name: string, parent: Module): unknown {
    if (this.#isGiven(name)) return this.#given(name);
    const module = this.#loadNow(findModule(name, parent.filename, 'require'), parent);
    const { exports } = module;
    return this.#isEs(module) && has(exports, 'module.exports') ? exports['module.exports'] : exports;
  }

  #loadNow(path: string, parent: Module): Module {
    const known = this.#cache[path];
    if (known !== undefined) return known;
    const module = (this.#cache[path] = this.#newModule(path, parent));
    try {
      if (path.endsWith('.node')) module.exports = shared(path);
      else this.#fileOf(module).run(this.#scopeOf(module));
    } catch (error) {
      Reflect.deleteProperty(this.#cache, path);
      throw error;
    }
    module.loaded = true;
    return module;
  }

  #importNow(name: string, parent: Module): unknown {
    if (this.#isGiven(name)) return this.#givenNamespace(name);
    return this.#namespace(this.#loadNow(findModule(name, parent.filename, 'import'), parent), parent);
  }

  /** In a cycle of imports, the importer gets the exports as they are so far. A failed module is not run again. */
  async #import(name: string, parent: Module): Promise<unknown> {
    if (this.#isGiven(name)) return this.#givenNamespace(name);
    const path = findModule(name, parent.filename, 'import');
    const runAsync = path.endsWith('.node') ? undefined : moduleFile(path).runAsync;
    if (runAsync === undefined) return this.#importNow(name, parent);
    const isNew = this.#cache[path] === undefined;
    const module = (this.#cache[path] ??= this.#newModule(path, parent));
    const isCycle = this.#awaits(module, parent);
    if (!isCycle) this.#loading.get(parent)?.awaited.add(module);
    if (isNew) {
      const loading: Loading = { awaited: new Set() };
      this.#loading.set(module, loading);
      this.#fileOf(module);
      loading.done = (runAsync(this.#scopeOf(module)) as Promise<void>).then(() => {
        module.loaded = true;
        return this.#loading.delete(module);
      });
    }
    if (!isCycle) await this.#loading.get(module)?.done;
    return this.#namespace(module, parent);
  }

  #awaits(module: Module, other: Module): boolean {
    const awaited = this.#loading.get(module)?.awaited ?? [];
    return module === other || [...awaited].some((next) => this.#awaits(next, other));
  }

  #fileOf(module: Module): ModuleFile {
    return this.#files.getOrInsertComputed(module, () => moduleFile(module.filename));
  }

  #isEs(module: Module): boolean {
    return this.#files.get(module)?.isTranslated === true && has(module.exports, '__esModule');
  }

  #namespace(module: Module, importer: Module): unknown {
    const { exports } = module;
    const trustsMark = this.#files.get(importer)?.importsLikeNode === false;
    return this.#isEs(module) || (trustsMark && has(exports, '__esModule')) ? exports : namespaceOf(exports);
  }

  #isGiven(name: string): boolean {
    return Object.hasOwn(this.#replaced, name) || isBuiltin(name);
  }

  #given(name: string): unknown {
    if (Object.hasOwn(this.#replaced, name)) return this.#replaced[name];
    const builtin = shared(name);
    VirtualNode.undoPatchesOf(builtin);
    if (builtin !== shared('node:module')) return builtin;
    // Node's own `createRequire` would lead to the modules that all clients share.
    const requireAt = (at: string | URL): unknown => {
      const path = String(at).startsWith('file:') ? fileURLToPath(at) : String(at);
      return this.#requireOf(
        this.#newModule(/[/\\]$/.test(path) ? join(path, 'index.js') : path, this.#main),
      );
    };
    const facade: object = new Proxy(builtin, {
      get: (real, key): unknown =>
        key === 'createRequire' ? requireAt : key === 'Module' ? facade : Reflect.get(real, key),
    });
    return facade;
  }

  #givenNamespace(name: string): unknown {
    const exports = this.#given(name);
    return has(exports, 'default') ? exports : namespaceOf(exports);
  }

  #newModule(filename: string, parent: Module | undefined): Module {
    const module: Module = {
      id: filename,
      filename,
      path: dirname(filename),
      paths: [],
      parent,
      children: [],
      require: (name) => this.#require(name, module),
      exports: {},
      loaded: false,
    };
    return module;
  }

  #requireOf(module: Module): unknown {
    const { filename } = module;
    const resolve = (name: string, options?: { paths?: string[] }): string => {
      if (this.#isGiven(name)) return name;
      if (options === undefined) return findModule(name, filename, 'require');
      return createRequire(filename).resolve(name, options);
    };
    return Object.assign((name: string) => this.#require(name, module), {
      resolve: Object.assign(resolve, {
        paths: (name: string) => createRequire(filename).resolve.paths(name),
      }),
      cache: this.#cache,
      main: this.#main,
      extensions: { ...nodeRequire.extensions },
    });
  }

  #scopeOf(module: Module): ModuleScope {
    const { filename, path } = module;
    const resolve = (name: string): string =>
      this.#isGiven(name) ? name : pathToFileURL(findModule(name, filename, 'import')).href;
    return {
      exports: module.exports,
      require: this.#requireOf(module),
      module,
      __filename: filename,
      __dirname: path,
      jitiImport: (name: string | URL) => this.#import(String(name), module),
      jitiImportNow: (name: string) => this.#importNow(name, module),
      jitiESMResolve: resolve,
      jitiMeta: { url: pathToFileURL(filename).href, filename, dirname: path, resolve },
    };
  }
}

/** Node's modules and native addons exist once. They load outside of the run, so that they keep no virtual timer. */
const shared = (name: string): object =>
  SHARED.getOrInsertComputed(name, () => VirtualNode.outside(() => nodeRequire(name) as object));

const has = <Key extends string>(exports: unknown, key: Key): exports is Record<Key, unknown> =>
  Object.hasOwn(Object(exports) as object, key);

/** The namespace object of a CommonJS module. It has getters, because a value such as `process.pid` changes. */
function namespaceOf(exports: unknown): object {
  const holder = Object(exports) as object;
  const namespace = { default: exports };
  for (const name of Object.getOwnPropertyNames(holder))
    if (name !== 'default')
      Object.defineProperty(namespace, name, {
        enumerable: Object.prototype.propertyIsEnumerable.call(holder, name),
        get: (): unknown => Reflect.get(holder, name),
      });
  return namespace;
}
