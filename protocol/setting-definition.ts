/** One entry of the catalogue in `settings.ts`. */
export interface SettingDefinition {
  readonly value: NumberValue | FlagValue | TextValue;
  readonly inZooKeeper: Source;
  readonly description: string;
  /**
   * The fuzzer gives a few of its runs one of these values. A setting without them has to fit other parts of a run, so
   * the generator of those parts draws it.
   */
  readonly unusual?: readonly number[] | readonly boolean[];
}

export interface NumberValue {
  /** ms and bytes are written with a unit in scenario files, as `2s` or `64KiB`. */
  readonly type: 'ms' | 'bytes' | 'ticks' | 'count' | 'share';
  /** Of servers in a scenario. It may depend on settings that stand before it. */
  readonly default: number | ((earlier: Readonly<Record<'tickTime' | 'flushDelay', number>>) => number);
  /**
   * The releases that changed the default, oldest first. A plan leaves such a setting undefined unless the user
   * sets it, because each server may run a different release. Read it with `settingOn`.
   */
  readonly laterDefaults?: readonly { readonly since: string; readonly value: number }[];
  readonly min?: number;
  readonly max?: number;
}

export interface FlagValue {
  readonly type: 'flag';
  readonly default: boolean;
}

export interface TextValue {
  readonly type: 'text';
  readonly default: string;
  readonly pattern: RegExp;
  /** What `pattern` expects, in words. */
  readonly expected: string;
}

/** How ZooKeeper calls and reads it. Everything after `since` is about values in a zoo.cfg. */
export interface Source {
  /** The key that QuorumPeerConfig knows. It refuses values of the wrong type. */
  readonly key?: string;
  /**
   * Otherwise the Java system property. QuorumPeerConfig turns other keys of a zoo.cfg into `zookeeper.KEY`, so only
   * properties with such names can be set there.
   */
  readonly property?: string;
  /** The first release that has it. All later ones do too. */
  readonly since: string;
  /** If it is not ms or bytes. */
  readonly unit?: 'KiB' | 'hours';
  /** If it is not the default of scenarios. */
  readonly default?: number;
  /** The number that stands for the default. */
  readonly unset?: number;
  /** What a number below `min` means, if it does not mean `min`. */
  readonly below?: number | 'refused';
  /** Servers refuse text that is no number. For other properties they then take the default. */
  readonly invalid?: 'refused';
  /** The method of Integer or Long that reads the number. Without it, the number is a decimal int. */
  readonly reader?: 'parseLong' | 'getInteger' | 'getLong';
  /** The only word that turns a flag on, if it is not `true`. */
  readonly on?: string;
  /** The only word that turns a flag off. Every other word leaves it on. */
  readonly off?: string;
}
