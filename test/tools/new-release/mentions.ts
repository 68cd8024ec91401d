/** Finds the places where Zabsim names ZooKeeper's classes and methods. By convention, code names what it mirrors. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { repositoryFiles } from '../../support/repository-files.ts';
import { isField, type JavaFile, lastPart } from './java-file.ts';

export interface OwnFile {
  readonly path: string;
  readonly text: string;
}

/** Zabsim's code, and the scenarios of known defects. */
export const ownFiles = (): OwnFile[] =>
  ['protocol', 'sim', 'scenarios', 'reports']
    .flatMap(repositoryFiles)
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.(?:ts|java)$|^scenarios\/history\/.*\.yaml$/.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

interface Comment {
  /** Its offset in the file. */
  readonly at: number;
  readonly text: string;
}

/** Matches a block comment that begins its line, or a run of line comments. A URL has no space around its slashes. */
const COMMENT = /^ *\/\*[^]*?\*\/|(?<=^| )\/\/ .*(?:\n *\/\/.*)*/gm;

export const commentsIn = (source: string): Comment[] =>
  [...source.matchAll(COMMENT)].map(({ 0: text, index: at }) => ({
    at,
    text: text.replaceAll(/\s*\n\s*(?:\*|\/\/)/g, ''),
  }));

export const withoutComments = (source: string): string => source.replaceAll(COMMENT, '');

export interface Mention {
  /** The class that the Java file is named after, even if the text names a nested class. */
  readonly javaClass: string;
  readonly member?: string | undefined;
  /** The text names only the method, and no other class has one of that name. */
  readonly isImplied?: true;
}

/** Whether English capitalizes a class name too, so that a capital letter in a sentence doesn't mark it. */
const isEnglish = (name: string): boolean => name === 'ZooKeeper' || name === name.toUpperCase();

/** Whether a name has several words, as `tryToCommit` has. Only such a name can't be taken for English. */
const isCompound = (name: string): boolean => /[a-z][A-Z]|[A-Z\d][A-Z][a-z]/.test(name) && !isEnglish(name);

/** Knows the names of the classes and members of some releases, and recognizes them in text. */
export class JavaNames {
  readonly #classes: ReadonlySet<string>;
  /** The class of each method or nested class whose name alone identifies it. */
  readonly #owners = new Map<string, string>();

  constructor(files: readonly JavaFile[]) {
    this.#classes = new Set(files.map(({ name }) => name));
    const members = files.flatMap((file) =>
      file.members
        .filter(({ tokens }) => !isField(tokens))
        .map(({ name }) => [lastPart(name), file.name] as const),
    );
    for (const [member, places] of Map.groupBy(members, ([name]) => name)) {
      const [owner, ...others] = new Set(places.map(([, name]) => name));
      if (owner !== undefined && others.length === 0 && isCompound(member)) this.#owners.set(member, owner);
    }
  }

  /** A class such as `Leader` counts only before a member, or in the middle of a sentence. */
  in(text: string): Mention[] {
    return [...text.matchAll(/\b\w+(?=(?:[.#$](\w+))?)/g)].flatMap(
      ({ 0: word, 1: member, index }): Mention[] => {
        if (!this.#classes.has(word)) {
          const javaClass = this.#owners.get(word);
          return javaClass === undefined ? [] : [{ javaClass, member: word, isImplied: true }];
        }
        const isInSentence =
          !isEnglish(word) && /[a-z,] $|\w\/$/.test(text.slice(Math.max(0, index - 2), index));
        return isCompound(word) || member !== undefined || isInSentence ? [{ javaClass: word, member }] : [];
      },
    );
  }

  /** The class that a file of the model is named after: `protocol/leader/leader.ts` mirrors `Leader`. */
  ofPath(path: string): Mention[] {
    const letters = path.startsWith('protocol/') ? basename(path, '.ts').replaceAll('-', '') : '';
    return [...this.#classes]
      .filter((name) => name.toLowerCase() === letters)
      .map((javaClass) => ({ javaClass }));
  }

  /** Zabsim's Java code hooks into ZooKeeper by name, so all its text counts. In TypeScript, only comments do. */
  inFile({ path, text }: OwnFile): Mention[] {
    if (path.endsWith('.java')) return this.in(text).filter(({ javaClass }) => text.includes(javaClass));
    const comments = path.endsWith('.ts') ? commentsIn(text) : [];
    return [...this.ofPath(path), ...comments.flatMap((comment) => this.in(comment.text))];
  }
}
