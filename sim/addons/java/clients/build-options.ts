/** Reads what TestJvm.java has found in the JVM of a test. */
import { orElse } from '../../../kernel/errors.ts';
import { JavaClientsError } from '../servers/errors.ts';
import { COVERAGE_OPTION } from '../jvm/sealed-jvm.ts';

const PROPERTY = /^-D[^=]+=/;
const ACCESS_TO_JDK = /^--add-(opens|exports)=(java|jdk)\.[\w.]+\/[\w.]+=ALL-UNNAMED$/;

interface BuildOptions {
  /** The `-D` words for each process. They may be secret, so no plan and no file has them. */
  readonly properties: readonly string[];
  /** The options for the sealed JVM. */
  readonly access: readonly string[];
}

/** Windows limits the length of a variable, so a long text goes on in ZABSIM_BUILD_OPTIONS_2, and so on. */
export const buildOptionsText = (env: NodeJS.ProcessEnv): string =>
  Object.keys(env)
    .filter((name) => /^ZABSIM_BUILD_OPTIONS(?:_\d)?$/.test(name))
    .sort()
    .map((name) => env[name])
    .join('');

/** `text` has words with spaces between them, each encoded as in a URL. */
export function buildOptionsIn(text = ''): BuildOptions {
  const words = text
    .split(' ')
    .filter((word) => word !== '')
    .map(decoded);
  const wrong = words.findIndex((word) => !PROPERTY.test(word) && !ACCESS_TO_JDK.test(word));
  if (wrong >= 0)
    throw new JavaClientsError(
      `word ${wrong + 1} of ZABSIM_BUILD_OPTIONS cannot be read; only zabsim-junit sets this variable, so unset it`,
    );
  return {
    properties: words.filter((word) => !isOfJvm(word)),
    access: words.filter(isOfJvm),
  };
}

const isOfJvm = (word: string): boolean => ACCESS_TO_JDK.test(word) || word.startsWith(COVERAGE_OPTION);

/** A word with a wrong encoding becomes empty, which is no option. */
function decoded(word: string): string {
  return orElse('', () => decodeURIComponent(word));
}
