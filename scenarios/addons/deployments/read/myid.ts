/** Works out what the file myid of a server holds. */
import { type Container, isIn, normalPath } from './container.ts';
import type { Env } from './image-variables.ts';
import type { Image } from './images.ts';
import { idsOfHelper, startOf } from './start-script.ts';
import { unknownIn, type Word } from './value.ts';

export interface Myid extends Word {
  /** What the image does instead of writing the file where the server looks for it. */
  readonly mishap?: string;
}

/**
 * `maker` is the image, if its start script runs. The images keep a file `myid` that exists, so the id is unknown if
 * something else may have written one.
 */
export function myidOf(
  container: Container,
  maker: Image | undefined,
  dataDir: string,
  env: Env,
): Myid | undefined {
  const path = normalPath(`${dataDir.trim()}/myid`);
  const written = [...container.helpers.map(idsOfHelper), startOf(container).ids];
  const [stored = container.files.get(path)?.text.trim(), other] = new Set(
    written.flatMap((ids) => ids?.get(path) ?? []),
  );
  // Each command is followed alone, so it is unknown which of two ids stays.
  if (stored !== undefined && !maker?.overwrites)
    return other === undefined ? computed(stored, container) : undefined;
  const id = maker && idInVariable(container, maker, path);
  const folder = maker?.idFolder?.(env);
  if (id === undefined || folder === undefined) return id;
  const inside = container.mounts.find((mount) => isIn(folder, mount.path) && !isIn(mount.path, folder));
  const isStray = normalPath(`${folder}/myid`) !== path;
  if (!isStray && !(maker?.needsEmptyFolder && inside)) return id;
  const mishap = isStray
    ? `writes the file myid to ${folder}`
    : `writes the file myid only into an empty folder, and ${inside?.path ?? ''} is mounted in it`;
  const isCertain = isUnderstood(container) && !mayExist(container, path) && !unknownIn(folder);
  return isCertain && !container.secretSource ? { ...id, mishap } : undefined;
}

function idInVariable(container: Container, { id: [name, fallback] }: Image, path: string): Word | undefined {
  const { script, preparation = '', helpers, mounts, env, image } = container;
  const { variables } = startOf(container);
  const given = env.get(name);
  if (env.has(`${name}_FILE`)) return undefined;
  if (script.text.includes(`${name}=`) || variables.get(name) !== given?.text)
    return computed(variables.get(name) ?? '', container);
  const others = [...helpers.map((helper) => helper.script.text), ...mounts.map((mount) => mount.path)];
  const hook = container.pod?.container.get('lifecycle.postStart').canonical ?? '';
  if ([script.text, preparation, hook, ...others].some((text) => text.includes('myid'))) return undefined;
  if (given) return /^$|\$\{\w+\}/.test(given.text) ? undefined : given;
  return mayExist(container, path) || container.secretSource || container.hidden || fallback === undefined
    ? undefined
    : { text: fallback, at: image.at };
}

const isUnderstood = (container: Container): boolean =>
  startOf(container).isUnderstood && container.helpers.every((helper) => idsOfHelper(helper));

const computed = (text: string, container: Container): Word | undefined =>
  /^\d+$/.test(text) && isUnderstood(container)
    ? { text, at: container.script.at, isComputed: true }
    : undefined;

/** A folder of the machine may have the file already. */
const mayExist = ({ mounts }: Container, path: string): boolean =>
  mounts.some(({ path: folder, shared = '', isOnAnyNode }) =>
    isOnAnyNode ? isIn(folder, path) : /^[./~$]/.test(shared),
  );
