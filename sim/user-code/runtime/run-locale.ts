import { orElse } from '../../kernel/errors.ts';

/** The default does not come from the machine, so that a seed gives the same run everywhere. */
export const DEFAULT_LOCALE = 'en-US';

/** The locale of one run. It notes whether user code has relied on the default. */
export class RunLocale {
  readonly #chosen: string | undefined;
  #isUsed = false;

  constructor(chosen: string | undefined) {
    this.#chosen = chosen;
  }

  get hasUsedDefault(): boolean {
    return this.#isUsed && this.#chosen === undefined;
  }

  /**
   * Appends the locale of the run to the argument `locales` of a call. Node uses the last locale of the list if it
   * knows none of the others, as in the usual `toLocaleString('default')`.
   */
  addedTo(locales: unknown): unknown {
    const own = this.#chosen ?? DEFAULT_LOCALE;
    const named = locales === undefined ? [] : [locales].flat();
    this.#isUsed ||= named.every((name) => name === 'default');
    // A plain string is passed if possible, because V8 caches formatters and collators only for such a locale.
    return locales === undefined || locales === own ? own : [...named, own];
  }
}

/** A locale that Node does not know is refused, because Node would silently use that of the machine instead. */
export function checkLocale(locale: unknown): void {
  if (locale === undefined || (typeof locale === 'string' && isKnown(locale))) return;
  throw new RangeError(
    `locale: expected a language tag that Node knows, such as 'de-DE', but got ${JSON.stringify(locale)}`,
  );
}

const isKnown = (locale: string): boolean =>
  orElse(false, () => Intl.NumberFormat.supportedLocalesOf(locale).length > 0);
