/** The judges of changed fields in a Compose file or a manifest. */
import type { Value } from '../../../../format/deployment/value.ts';
import { type Change, serversOf } from '../change.ts';

export interface Field {
  /** What `path` begins at. A `workload`, a `container` and a `service` are those of a server. */
  readonly of: 'object' | 'budget' | 'workload' | 'container' | 'project' | 'service';
  readonly path: string;
  readonly old: Value | undefined;
  readonly next: Value | undefined;
  /** The field in words. */
  readonly name: string;
}

/** `selectors` is the text of all label selectors of the new file. */
type Judge = (field: Field, change: Change, selectors: string) => boolean;

const isAt = ({ of, path }: Field, wanted: Field['of'], paths: RegExp): boolean =>
  of === wanted && paths.test(path);

const warnsOf = ({ after }: Change, wanted: string): boolean =>
  after.warnings.some(({ cause }) => cause === wanted);

/** containers.ts compares the image, the variables and the files that each server ends up with. */
const reachesContainer: Judge = (field, { before, after }) => {
  if (isAt(field, 'container', /^(image|env\.[^.]*\.(name|value))$/)) return true;
  if (isAt(field, 'service', /^(image|environment|env_file)(\.|$)/)) return true;
  if (!/^(data|configs)\./.test(field.path)) return false;
  return (
    [
      [field.old, before],
      [field.next, after],
    ] as const
  ).every(
    ([value, version]) =>
      value === undefined ||
      serversOf(version).some(({ container: { env, files } }) =>
        [...env.values(), ...files.values()].some(
          ({ at }) => at.line === value.at.line && at.column === value.at.column,
        ),
      ),
  );
};

const PACE =
  /^spec\.(minReadySeconds=\d*|updateStrategy\.(type=(RollingUpdate|OnDelete)?|rollingUpdate\.(partition=\d*|maxUnavailable=([1-9]\d*%?)?)))$/;

/** The route has the number of pods, and the pace of a single StatefulSet. The review refuses another policy. */
const isInRoute: Judge = (field, { after }) =>
  isAt(field, 'workload', /^spec\.(replicas|podManagementPolicy)$/) ||
  (field.of === 'workload' &&
    after.setup.update !== undefined &&
    PACE.test(`${field.path}=${field.next?.text ?? ''}`));

const READ_OF_PROBE =
  /^(startup|liveness|readiness)Probe\.(exec\.command|tcpSocket\.port|httpGet\.(port|path)|(initialDelay|period|timeout)Seconds|(failure|success)Threshold)$/;

/** A probe is run, or named as not read. But one that kills during a long election needs a failure to show that. */
const isRunAsProbe: Judge = (field, change) =>
  isAt(field, 'container', READ_OF_PROBE) &&
  !(field.path.startsWith('liveness') && warnsOf(change, 'probeKill'));

/** The platform writes these itself, or only keeps them. */
const isBookkeeping: Judge = (field) =>
  /^(status|metadata\.(generation|resourceVersion|uid|creationTimestamp|managedFields))(\.|$)/.test(
    field.path,
  ) ||
  isAt(field, 'workload', /^spec\.revisionHistoryLimit$/) ||
  isAt(field, 'project', /^(version$|x-|volumes\.[^.]*$)/) ||
  isAt(field, 'service', /^(labels(\.|$)|x-)/);

/** A key without a prefix is private to the user, and no controller changes a pod for one of these prefixes. */
const PLAIN_KEY =
  /^((checksum|prometheus\.io|(app|kubectl)\.kubernetes\.io|(meta\.)?helm\.sh)\/.*|kubernetes\.io\/change-cause|[^/]*)$/;

/** A selector that the file lacks may need the old value of a label, unless that changes with each release. */
const isOnlyDescription: Judge = ({ of, path, old }, _, selectors) => {
  const [, ofPods, kind, key] = /^(spec\.template\.)?metadata\.(labels|annotations)\.(.+)/.exec(path) ?? [];
  if (key === undefined) return false;
  if (ofPods === undefined) return kind === 'labels' || PLAIN_KEY.test(key);
  if (of !== 'workload' || !PLAIN_KEY.test(key)) return false;
  const isSelected = selectors.includes(JSON.stringify(key));
  return kind === 'annotations' || (!isSelected && (old === undefined || /(^|\/)(chart|version)$/.test(key)));
};

const FACTORS: Readonly<Record<string, number>> = {
  '': 1,
  m: 1e-3,
  M: 1e6,
  G: 1e9,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
};

/** A quantity of Kubernetes. Any other form gives NaN. */
function amountOf(value: Value | undefined): number {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(m|[MG]i?)?$/.exec(value?.text ?? '') ?? [];
  return Number(number) * (FACTORS[unit] ?? NaN);
}

const USUAL_GRACE_SECONDS = 30;

/** A limit without a request is a request too, and a pod that requests more may find no node. */
const allowsMore: Judge = (field, { after }) => {
  const { path, old, next } = field;
  if (isAt(field, 'workload', /^spec\.template\.spec\.terminationGracePeriodSeconds$/))
    return amountOf(next) >= (old ? amountOf(old) : USUAL_GRACE_SECONDS);
  return (
    isAt(field, 'container', /^resources\.limits\.(cpu|memory)$/) &&
    amountOf(next) >= amountOf(old) &&
    serversOf(after).every(
      ({ container }) => container.pod?.container.get(path.replace('limits', 'requests')).exists,
    )
  );
};

/** No rollout asks a budget, and the reader warns if it lets a drain take the quorum. */
const isSufficientBudget: Judge = ({ of }, change) =>
  of === 'budget' && !warnsOf(change, 'noDisruptionBudget');

/** Docker starts the container again in more cases. */
const restartsMore: Judge = (field) =>
  isAt(field, 'service', /^restart$/) && /^(always|unless-stopped)$/.test(field.next?.text ?? '');

/** Docker refuses an option that the driver of the log lacks, so only one that was already there may change. */
const keepsOtherAmountOfLog: Judge = ({ of, path, old, next }) =>
  of === 'service' &&
  old !== undefined &&
  /^logging\.options\.max-(size=[1-9]\d*[kmg]|file=[1-9]\d*)$/.test(`${path}=${next?.text}`);

export const FIELD_JUDGES: readonly Judge[] = [
  reachesContainer,
  isInRoute,
  isRunAsProbe,
  isBookkeeping,
  isOnlyDescription,
  allowsMore,
  isSufficientBudget,
  restartsMore,
  keepsOtherAmountOfLog,
];
