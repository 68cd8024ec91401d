import type * as Inspector from 'node:inspector';
import { orElse } from '../../kernel/errors.ts';

/** Values cross over on `process.memoryUsage`, which the inspector's context (Node's main one) shares with Jest's. */
const KEY = 'zabsim/closure';
const SLOT = `globalThis.process.memoryUsage['${KEY}']`;

type Remote = Inspector.Runtime.RemoteObject | undefined;

/**
 * Reads an object from a variable of the scope in which `of` was defined. Returns undefined if there's no such
 * variable, or if this process has no inspector. It doesn't enable the debugger, so no code becomes slower.
 */
export function closureVariable(of: object, name: string): unknown {
  return orElse(undefined, () => {
    const session = new (process.getBuiltinModule('node:inspector').Session)();
    session.connect();
    try {
      Reflect.set(process.memoryUsage, KEY, of);
      const { result } = ask(session, 'Runtime.evaluate', { expression: SLOT }) as { result: Remote };
      const variable = ['[[Scopes]]', '0', name].reduce((at, key) => property(session, at, key), result);
      const functionDeclaration = `function () { ${SLOT} = this; }`;
      ask(session, 'Runtime.callFunctionOn', { objectId: variable?.objectId, functionDeclaration });
      return Reflect.get(process.memoryUsage, KEY) as unknown;
    } finally {
      Reflect.deleteProperty(process.memoryUsage, KEY);
      session.disconnect();
    }
  });
}

function property(session: Inspector.Session, of: Remote, name: string): Remote {
  const { result, internalProperties = [] } = ask(session, 'Runtime.getProperties', {
    objectId: of?.objectId,
    ownProperties: true,
  }) as Inspector.Runtime.GetPropertiesReturnType;
  return [...result, ...internalProperties].find((one) => one.name === name)?.value;
}

/** An inspector session in the same thread answers before `post` returns. */
function ask(session: Inspector.Session, method: string, params: object): unknown {
  let outcome: readonly [Error | null, unknown] = [new Error(`${method} got no answer`), undefined];
  session.post(method, params, (error, answer) => (outcome = [error, answer]));
  if (outcome[0] !== null) throw outcome[0];
  return outcome[1];
}
