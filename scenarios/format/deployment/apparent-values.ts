/**
 * Finds the values that a command appears to give its variables, if the reader cannot follow it. They prove nothing,
 * but let a scenario run with the warning "not read".
 */
import { type Process, textsOf } from './container.ts';
import { endOfCommand } from './shell/programs.ts';
import { ifUnderstood, notUnderstood, type System, UNKNOWN, type Variables } from './shell/system.ts';

/** A value is a shell word. Only its end is found here; the shell reader says what it means. */
const ASSIGNMENT =
  /(?<![^\s;&|(){])([A-Za-z_]\w*)(\+?=(?:"(?:[^"\\]|\\.)*"|'[^']*'|`[^`]*`|\$\((?:[^()]|\([^()]*\))*\)|\\.|[^\s;&|()<>'"`\\])*)/g;

/** Such a script may skip or repeat a command. */
const HAS_BRANCHES = /[\n;&]\s{0,100}(fi|done|esac|\})(?!\w)|\|\||\bexit\b[^]{0,100}\bfi\b/;

/** Each assignment takes a new shell with all variables, so both their number and their length are limited. */
const MOST_ASSIGNMENTS = 500;
const MOST_CHARACTERS = 100_000;

/** A variable with several assignments is unknown, unless they all run once and in their order. */
export function apparentValues(process: Process): Variables {
  const script = scriptOf(process).replace(/^[ \t]*#.*|\\\n/gm, '');
  const assignments = [...script.matchAll(ASSIGNMENT)];
  const values = new Map<string, string>();
  if (assignments.length > MOST_ASSIGNMENTS) return values;
  const names = assignments.map(([, name]) => name);
  const isStraight = !HAS_BRANCHES.test(script);
  const env = textsOf(process.env);
  let characters = 0;
  for (const [assignment, name = ''] of assignments) {
    const isCertain = isStraight || names.indexOf(name) === names.lastIndexOf(name);
    const used = (assignment.match(/\w+/g) ?? []).flatMap((word) => {
      const text = values.get(word) ?? env.get(word);
      return text === undefined ? [] : [[word, text] as const];
    });
    const value = isCertain && characters < MOST_CHARACTERS ? valueOf(assignment, used, process) : undefined;
    characters += value?.length ?? 0;
    values.set(name, value ?? `\${${name}}`);
  }
  return values;
}

/** The words of the command, unless Compose may split them in another way, and the scripts that they name. */
function scriptOf({ command, script, files }: Process): string {
  const named = [...files].filter(([path]) => script.text.includes(path)).map(([, { text }]) => text);
  const own = command.includes(UNKNOWN) ? script.text.replace(/-\w*c +["']/, ' ') : command.join(' ');
  return [own, ...named].join('\n');
}

function valueOf(
  assignment: string,
  variables: Iterable<readonly [string, string]>,
  { hostname }: Process,
): string | undefined {
  const system: System = {
    hostname,
    files: new Map(),
    program: notUnderstood,
    hasFile: notUnderstood,
    write: notUnderstood,
    canSearch: () => true,
  };
  const script = `${assignment.replace(/^\w+/, 'VALUE')}; printf %s "$VALUE"`;
  return ifUnderstood(() => endOfCommand(['bash', '-c', script], new Map(variables), system).output);
}
