import { unfaked } from './fake-timers.ts';
import type { Replacements } from './replacements.ts';

/** Undefined if Node was built without Temporal. */
export const TEMPORAL = unfaked(globalThis, 'Temporal') as typeof Temporal | undefined;

export const TEMPORAL_NOW_METHODS: readonly string[] = Object.getOwnPropertyNames(TEMPORAL?.Now ?? {});

/** Replaces the methods of `Temporal.Now`. Without a `zone`, they keep using the time zone of the process. */
export function temporalNow(of: typeof Temporal, wallMs: () => number, zone?: string): Replacements {
  const instant = (): Temporal.Instant => new of.Instant(BigInt(Math.round(wallMs() * 1000)) * 1000n);
  const zonedDateTimeISO = (inZone: Temporal.TimeZoneLike = of.Now.timeZoneId()): Temporal.ZonedDateTime =>
    instant().toZonedDateTimeISO(inZone);
  return [
    of.Now,
    {
      instant,
      zonedDateTimeISO,
      plainDateTimeISO: (inZone?: Temporal.TimeZoneLike) => zonedDateTimeISO(inZone).toPlainDateTime(),
      plainDateISO: (inZone?: Temporal.TimeZoneLike) => zonedDateTimeISO(inZone).toPlainDate(),
      plainTimeISO: (inZone?: Temporal.TimeZoneLike) => zonedDateTimeISO(inZone).toPlainTime(),
      ...(zone !== undefined && { timeZoneId: () => zone }),
    },
  ];
}
