// The state of a resource: for a cluster the verdict that the plugin has added, and what the conditions mean for other kinds.
import {isOperatorDown} from './kubernetes.js';
import {words} from './text.js';

/** From worst to best. Each has a shape in index.html. */
export const STATES = {
    bad: 'Action needed',
    warn: 'At risk',
    unknown: 'Unknown',
    busy: 'In progress',
    idle: 'Stopped',
    good: 'Fine',
};

/** The states of a verdict, from worst to best. */
const VERDICTS = new Map([
    ['Unavailable', 'bad'],
    ['NeedsAction', 'bad'],
    ['Degraded', 'warn'],
    ['Unknown', 'unknown'],
    ['Paused', 'idle'],
    ['Working', 'busy'],
    ['Stopped', 'idle'],
    ['Healthy', 'good'],
]);

const PROBLEM_IF_TRUE = new Set(['Stalled', 'Reconciling', 'CapacityAtRisk', 'Overridden', 'Expired']);
// make crds writes the next two lists.
/** States that the user has asked for. */
const REQUESTED = new Set([
    'ClusterHandedOver',
    'ClusterHibernated',
    'DryRun',
    'Paused',
    'RolledBack',
    'Stopped',
    'Suspended',
    'Waiting',
]);
/** Reasons for which a resource is not ready although nothing is wrong, as long as it is not Stalled. */
const PASSING = new Set([
    'ApiServerError',
    'Applying',
    'CertificateNotTrusted',
    'ClusterIsStandby',
    'ClusterMissing',
    'ClusterNotFormed',
    'ClusterRestoring',
    'Copying',
    'ElasticsearchUnavailable',
    'InUse',
    'IndexStarting',
    'IntermediateVersion',
    'NoMaster',
    'NotUsable',
    'Overloaded',
    'Refused',
    'RepositoryMissing',
    'RepositoryNotReady',
    'SecretMissing',
    'Starting',
    'TakingSnapshot',
    'Unauthorized',
    'UnexpectedAnswer',
    'UnknownClient',
    'Unreachable',
    'WaitingForCluster',
    'WaitingForNodes',
    'WaitingForRestore',
    'WaitingForVersion',
]);

export const condition = (resource, type) => resource.status?.conditions?.find(found => found.type === type);

const isProblem = ({type, status, reason}) => (PROBLEM_IF_TRUE.has(type) ? status === 'True' || reason === 'Paused' : status !== 'True');

/** The conditions that report a problem or a change, the most important ones first. Those that only repeat an earlier one are left out. */
export function problems(resource) {
    const all = (resource.status?.conditions ?? []).filter(isProblem);
    all.sort((a, b) => (b.type === 'Stalled') - (a.type === 'Stalled') || (a.type === 'Reconciling') - (b.type === 'Reconciling'));
    return all.filter(({reason, message}, i) => !all.slice(0, i).some(earlier => earlier.reason === reason || message.includes(earlier.message)));
}

/** Whether the operator has not read the last change of the spec yet. */
export const isOutdated = ({metadata, status}) => !status?.finishedAt && (status?.observedGeneration ?? 0) < metadata.generation;

/** Whether its status describes the past, because no operator renews it. The result of work that has ended stays true. */
export const isUnwatched = ({status}) => isOperatorDown && !status?.finishedAt;

/** The word for a spec that holds the work of the operator. A problem of the resource must not hide it. */
export const hold = ({spec}) => (spec.suspend ? 'Suspended' : spec.paused && 'Paused');

/** Whether the cluster is meant to run, and has answered the last request of the operator. */
export const isRunning = ({spec, status}) => !spec.hibernate && ['green', 'yellow', 'red'].includes(status?.health);

/** Whether the operator can take and restore snapshots on this cluster now. */
export const isServing = cluster => !isOperatorDown && isRunning(cluster)
    && !['NotFormed', 'Recovering', 'Standby'].includes(condition(cluster, 'Ready')?.reason);

/** The verdict in the status of a cluster, unless the plugin does not trust it. */
export const trustedVerdict = ({verdict, status}) => (verdict.state === status?.verdict?.state ? status.verdict : undefined);

/** The entry of status.work that is the cause of the verdict. */
export function workOfVerdict(cluster) {
    const verdict = trustedVerdict(cluster);
    return verdict && cluster.status.work?.find(({message}) => message === (verdict.message ?? verdict.cause));
}

/** One of STATES as `tone`, a few words, and the verdict or the condition that they come from. */
export function state(resource) {
    const {verdict} = resource;
    if (verdict) return {tone: VERDICTS.get(verdict.state) ?? 'unknown', text: words(verdict.state), verdict};
    const because = (tone, found, text) => ({tone, text: text ?? words(found.reason), condition: found});
    const ended = condition(resource, 'Succeeded');
    const ready = condition(resource, 'Ready');
    const stalled = condition(resource, 'Stalled');
    const changing = condition(resource, 'Reconciling');
    if (resource.metadata.deletionTimestamp) return {tone: 'busy', text: 'Being deleted'};
    if (isUnwatched(resource)) return {tone: 'unknown', text: 'Unknown'};
    if (isOutdated(resource)) return {tone: 'unknown', text: resource.status?.observedGeneration > 0 ? 'Change not read yet' : 'No status yet'};
    if (stalled?.status === 'True') return because('bad', stalled);
    const doubt = condition(resource, 'Trusted');
    if (doubt) return because(ended ? 'warn' : 'bad', doubt);
    if (ended) return because(finished(ended), ended);
    if (!ready) return {tone: 'unknown', text: 'No status yet'};
    const backup = condition(resource, 'Protected');
    if (backup && backup.status !== 'True') {
        // What prevents the next run says more than the last one.
        const cause = ready.status === 'False' && !REQUESTED.has(ready.reason) ? ready : backup;
        return because(isFirstRun(resource, backup) || backup.reason === 'Suspended' ? 'warn' : 'bad', cause);
    }
    if (REQUESTED.has(ready.reason)) return because('idle', ready);
    if (changing?.reason === 'Paused') return because('idle', changing);
    if (PASSING.has(ready.reason)) return because('busy', ready);
    if (ready.status !== 'True') return because(ready.status === 'Unknown' ? 'busy' : 'bad', ready);
    if (changing?.status === 'True') return because('busy', changing, 'Changing');
    return because('good', ready, 'Ready');
}

/** A schedule that is suspended or not ready, or has no operator, takes no snapshot at that time. */
export const nextRun = schedule =>
    (isOperatorDown || hold(schedule) || condition(schedule, 'Ready')?.status === 'False' ? undefined : schedule.status?.nextRun);

/** A new schedule protects nothing yet, but nothing has failed. */
const isFirstRun = ({status}, {reason}) => reason === 'NoRunYet' || (reason === 'RunUnderWay' && !status.lastFailure && !status.lastMissed);

/** As for the operator, PartlyVerified is a proof: all that could be compared agrees. */
function finished({status, reason}) {
    if (status === 'True') return reason === 'NotVerified' ? 'warn' : 'good';
    return status === 'False' ? 'bad' : 'busy';
}

/** What it waits for, in one line. The name of the reason is shown beside it. */
export function now(resource) {
    const found = state(resource);
    if (found.tone === 'good') return '';
    if (found.verdict) return found.verdict.cause;
    return found.condition?.type === 'Reconciling' && resource.status.waitingFor || found.condition?.message || '';
}

/** The state that one of its conditions stands for. */
export function toneOf(resource, found) {
    if (!isProblem(found)) return 'good';
    const {tone, condition: main} = state(resource);
    if (main === found) return tone;
    return found.type === 'Reconciling' || found.status === 'Unknown' ? 'busy' : 'warn';
}

const ORDER = Object.keys(STATES);
const rank = ({tone, verdict}) => 2 * ORDER.indexOf(tone) + (verdict?.state === 'Unavailable' ? 0 : 1);

/** The resources that need somebody first, then by name. */
export const sorted = resources => resources
    .map(resource => [rank(state(resource)), `${resource.metadata.name} ${resource.metadata.namespace}`, resource])
    .sort((a, b) => a[0] - b[0] || a[1].localeCompare(b[1]))
    .map(([, , resource]) => resource);

/** The icon for a node of status.plan. */
export function nodeTone({state: at, intent, blockedBy}) {
    if (isOperatorDown) return 'unknown';
    if (at === 'Failing') return 'bad';
    if (at === 'Member') return intent === 'Keep' ? 'good' : blockedBy ? 'wait' : 'busy';
    return at === 'Absent' && intent === 'Keep' ? 'idle' : 'busy';
}
