// The page of one resource: what happens now, its facts, and its timeline. A cluster has a page of its own.
import {clusterPage} from './cluster.js';
import {command, commandLine, plugin, release} from './commands.js';
import {h} from './dom.js';
import {KINDS, SHORT_NAMES, events, lists, resource} from './kubernetes.js';
import {ShownMessages, advice, paragraph} from './messages.js';
import {address, applied, badge, card, clusterOf, conditions, facts, health, lasting, link, nodes, pods, progress, section, stateOf, steps, table, verified} from './parts.js';
import {clusterOfSnapshot} from './runs.js';
import {condition as conditionOf, hold, isOutdated, isUnwatched, nextRun, problems, state, toneOf} from './state.js';
import {ago, bytes, number, words} from './text.js';
import {timeline} from './timeline.js';

const NOT_READ = 'The operator has not read the last change of the spec. If this does not change within a minute, check that the operator runs.';

export async function details(plural, namespace, name) {
    const found = {...await resource(plural, namespace, name), kind: KINDS[plural]};
    const kind = h('p', {class: 'kind'}, `${found.kind} in ${namespace}`);
    const itsFacts = facts(FACTS[found.kind](found));
    if (found.kind === 'ElasticCluster') return [h('div', {class: 'top'}, h('div', {}, kind, h('h1', {}, name)), itsFacts), await clusterPage(found)];
    const said = new ShownMessages();
    const parts = PARTS[found.kind]?.(found);
    const shortName = Object.keys(SHORT_NAMES).find(short => SHORT_NAMES[short] === found.kind);
    return [
        kind,
        h('div', {class: 'headline'}, h('h1', {}, name), stateOf(found)),
        itsFacts,
        h('div', {class: 'columns'},
            h('div', {},
                section('Now', hold(found) && held(found, `${shortName}/${name}`), happening(found, said), command(plugin(namespace, 'why', `${shortName}/${name}`))),
                found.kind === 'Snapshot' && await wayToRestore(found),
                parts?.main,
                section('Timeline', timeline([found], await events(namespace, found), said))),
            h('aside', {}, parts?.aside, conditions(found))),
    ];
}

const held = (found, name) => card('idle', hold(found), h('p', {},
    found.spec.suspend ? 'No run starts, also if a problem is corrected.' : 'The operator changes nothing.', ' To continue: ', command(release(found, name))));

/** The commands for a restore are on the page of the cluster, which has the documents of each index. */
async function wayToRestore(snapshot) {
    if (conditionOf(snapshot, 'Succeeded')?.status !== 'True') return undefined;
    const {namespace} = snapshot.metadata;
    const cluster = clusterOfSnapshot(snapshot, (await lists(['snapshotrepositories'], namespace)).snapshotrepositories);
    return cluster && section('Restore', h('p', {},
        'To restore an index, open the cluster ', link('ElasticCluster', namespace, cluster), ', and enter the index under Backups. The total here can hide an emptied index.'));
}

/** The same as `kubectl shardwright why`. */
function happening(found, said) {
    if (isUnwatched(found)) return card('unknown', 'Unknown', h('p', {}, 'The operator does not run. The facts and conditions on this page are the last that it has written.'));
    const all = problems(found);
    const known = state(found);
    return [
        isOutdated(found) && card('unknown', known.text, h('p', {}, NOT_READ)),
        steps(found),
        progress(found),
        !all.length && known.tone === 'good' && card('good', words(known.condition.reason), paragraph(said.once(known.condition.message), found.status)),
        all.map(condition => card(toneOf(found, condition), [words(condition.reason), h('small', {}, `${condition.type}: `, lasting(condition))],
            paragraph(said.once((condition.type === 'Reconciling' && found.status.waitingFor) || condition.message), found.status),
            advice(found, condition, said))),
    ];
}

const FACTS = {
    ElasticCluster: found => ({
        Health: health(found),
        Nodes: nodes(found),
        Version: found.status?.version === found.spec.version ? found.spec.version : `${found.status?.version ?? 'unknown'}, to be ${found.spec.version}`,
        Deleted: ago(found.metadata.deletionTimestamp),
        'Cluster UUID': found.status?.clusterUUID,
    }),
    Kibana: ({spec, status, metadata}) => ({
        Cluster: clusterOf({spec, metadata}),
        Version: status?.version,
        Pods: pods({status}),
        Address: address(spec.publicBaseUrl),
    }),
    SnapshotRepository: ({status, spec}) => ({
        Cluster: status?.cluster,
        Type: status?.type,
        Name: status?.repository,
        Access: spec.readOnly ? 'read-only' : 'read and write',
        Verified: verified({status}),
    }),
    SnapshotSchedule: ({spec, status, metadata}) => ({
        Schedule: `${spec.schedule} (${spec.timeZone})`,
        'Next backup': ago(nextRun({spec, status})),
        'Last backup': status?.lastSuccess && [link('Snapshot', metadata.namespace, status.lastSuccess.name), ' ', ago(status.lastSuccess.at)],
        'Restore proven': status?.lastProof && [link('Restore', metadata.namespace, status.lastProof.name), ' ', ago(status.lastProof.at)],
        'Recovery proven': status?.lastProvenRecovery && [ago(status.lastProvenRecovery.at), `, took ${status.lastProvenRecovery.duration}`],
        'Features left out': status?.lastProvenRecovery?.leftOutFeatures?.join(', '),
        'Next drill': !isUnwatched({status}) && ago(status?.nextDrill),
        Kept: number(status?.kept),
    }),
    Snapshot: ({spec, status, metadata}) => ({
        Repository: link('SnapshotRepository', metadata.namespace, spec.repositoryRef.name),
        Indices: number(status?.indices),
        Documents: number(status?.documents),
        Added: bytes(status?.bytes?.total),
        Duration: status?.duration,
        Version: status?.version,
    }),
    Restore: ({status}) => ({
        Snapshot: status?.snapshot,
        Into: status?.cluster,
        Indices: number(status?.preflight?.indices),
        Size: bytes(status?.preflight?.bytes),
        'Documents verified': number(status?.verification?.documents),
        Duration: status?.duration,
    }),
    IndexLifecycle: ({status}) => ({
        Cluster: status?.cluster,
        'In progress': status?.current && `${status.current.action} ${status.current.index}`,
        'Indices deleted': number(status?.deletions),
    }),
    // Bodies can contain passwords, so the page shows none.
    ClusterContent: found => ({
        Cluster: clusterOf(found),
        Applied: applied(found),
        'Objects of others': found.spec.existing === 'Adopt' ? 'adopted' : 'refused',
        'Removed objects': found.spec.deletionPolicy === 'Delete' ? 'deleted' : 'kept',
    }),
    ElasticUser: ({spec, status, metadata}) => ({
        Cluster: clusterOf({spec, metadata}),
        'Logs in with': spec.credential === 'ApiKey' ? 'API key' : 'password',
        Secret: status?.secretName,
        Issued: ago(status?.issued),
        'Next rotation': ago(status?.nextRotation),
        'Earlier one ends': ago(status?.earlierValidUntil),
    }),
    Migration: ({status}) => ({
        From: status?.source,
        To: status?.target,
        Documents: number(status?.documents),
        Round: status?.round,
        'Writes blocked': status?.blockedAt ? ago(status.blockedAt)
            : status?.catchUp?.expectedBlockSeconds && `for about ${status.catchUp.expectedBlockSeconds} s at the cutover`,
    }),
};

const PARTS = {
    Restore: ({status}) => ({main: [
        status?.refusal?.remedies?.length > 0 && section('Remedies', h('dl', {class: 'commands'}, status.refusal.remedies.map(remedy =>
            h('div', {}, h('dt', {}, remedy.description), h('dd', {}, command(commandLine(remedy.command))))))),
        findings('Obstacles', status?.preflight?.obstacles),
        findings('Differences', status?.verification?.mismatches?.map(({index, expected, found, message}) =>
            `${index}: ${message ?? `${expected} documents expected, ${found ?? 'none'} found`}`)),
        findings('Not compared', status?.verification?.notCompared?.map(({index, message}) => `${index}: ${message}`)),
    ]}),
    IndexLifecycle: ({status}) => ({main: [
        findings('Next changes', status?.next?.map(({action, index, at}) => [`${action} ${index} `, ago(at)])),
        findings('Not changed', status?.kept?.map(({index, message}) => `${index}: ${message}`)),
        findings('Deleted', status?.deleted?.map(({index, at, snapshot}) => [`${index} `, ago(at), snapshot && `, in Snapshot ${snapshot}`])),
    ]}),
    ClusterContent: ({spec, status}) => ({main: [
        objects('Not applied', status?.problems),
        findings(spec.dryRun ? 'Would change' : 'Not changed yet', status?.changes?.map(({action, object}) => `${action} ${object}`)),
        objects('Warnings', status?.warnings),
    ]}),
    ElasticUser: ({spec, status}) => ({aside: section('Roles', h('ul', {class: 'pairs'}, spec.roles.map(role =>
        h('li', {}, h('span', {}, role), status?.missingRoles?.includes(role) && badge('bad', 'missing')))))}),
    Snapshot: ({status}) => ({main: findings('Shards that failed', status?.failures?.map(({index, shard, reason}) => `${index}, shard ${shard}: ${reason}`))}),
};

const findings = (heading, lines) => lines?.length > 0 && section(heading, h('ul', {}, lines.map(line => h('li', {}, line))));

const objects = (heading, found) => found?.length > 0 && section(heading, table(heading, found, {
    Object: ({object}) => object,
    Reason: ({reason, message}) => [h('code', {}, reason), h('span', {class: 'reason'}, message)],
}));
