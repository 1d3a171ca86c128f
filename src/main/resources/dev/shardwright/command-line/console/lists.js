// The views that list resources.
import {h} from './dom.js';
import {Failure, KINDS, NO_NAMESPACE, events, lacksNamespace, lists, scope} from './kubernetes.js';
import {address, applied, badge, clusterOf, health, link, nodes, place, pods, progress, proof, recovery, refusals, section, stateOf, step, table, tally, title, verified, workBar} from './parts.js';
import {clusterOfSnapshot, schedulesOf} from './runs.js';
import {nextRun, now, sorted, workOfVerdict} from './state.js';
import {ago, number} from './text.js';
import {timeline} from './timeline.js';

const text = content => content && h('span', {class: 'clamp', title: content}, content);
const newest = (resources, time) => resources.toSorted((a, b) => time(b).localeCompare(time(a)));
const started = ({status, metadata}) => status?.startedAt ?? metadata.creationTimestamp;

async function visible(...plurals) {
    const found = await lists(plurals);
    if (found.refused.length === plurals.length) throw new Failure(403, '');
    if (scope && plurals.every(plural => !found[plural].length) && await lacksNamespace(scope)) throw new Failure(NO_NAMESPACE, '');
    return found;
}

/** A list that the user may not read is not known to be empty. */
const nothing = (refused, plural) => (refused.includes(plural) ? 'Not shown.' : `There are none ${place()}.`);

export async function clusters() {
    const {elasticclusters, snapshotrepositories, snapshotschedules, refused} =
        await visible('elasticclusters', 'snapshotrepositories', 'snapshotschedules');
    return [
        h('h1', {}, 'Clusters'),
        tally(elasticclusters),
        refusals(refused),
        table('Clusters', sorted(elasticclusters), {
            State: stateOf,
            Cluster: title,
            Health: health,
            Nodes: nodes,
            Version: ({status}) => status?.version,
            'Recovery point': recovery,
            'Restore proven': cluster => !refused.length && proof(schedulesOf(cluster, snapshotschedules, snapshotrepositories)),
            'What happens': cluster => [text(now(cluster)), workOfVerdict(cluster) && workBar(workOfVerdict(cluster))],
        }, refused.includes('elasticclusters') ? 'Not shown.' : `There is no cluster ${place()}.`),
    ];
}

export async function backups() {
    const {snapshotschedules, snapshotrepositories, snapshots, indexlifecycles, refused} =
        await visible('snapshotschedules', 'snapshotrepositories', 'snapshots', 'indexlifecycles');
    return [
        h('h1', {}, 'Backups'),
        tally([...snapshotschedules, ...snapshotrepositories]),
        refusals(refused),
        section('Schedules', table('Schedules', sorted(snapshotschedules), {
            State: stateOf,
            Schedule: title,
            'Last backup': ({status}) => ago(status?.lastSuccess?.at),
            'Restore proven': schedule => proof([schedule]),
            'Next backup': schedule => ago(nextRun(schedule)),
            Kept: ({status}) => number(status?.kept),
            'What happens': resource => text(now(resource)),
        }, nothing(refused, 'snapshotschedules'))),
        section('Repositories', table('Repositories', sorted(snapshotrepositories), {
            State: stateOf,
            Repository: title,
            Cluster: repository => (repository.spec.clusterRef ? clusterOf(repository) : repository.status?.cluster),
            Type: ({status, spec}) => [status?.type, spec.readOnly && ', read-only'],
            Verified: verified,
            'What happens': resource => text(now(resource)),
        }, nothing(refused, 'snapshotrepositories'))),
        indexlifecycles.length > 0 && section('Index lifecycles', table('Index lifecycles', sorted(indexlifecycles), {
            State: stateOf,
            'Index lifecycle': title,
            Cluster: ({status}) => status?.cluster,
            'Next change': ({status}) => status?.next?.[0] && [`${status.next[0].action} ${status.next[0].index} `, ago(status.next[0].at)],
            'Indices deleted': ({status}) => number(status?.deletions),
            'What happens': resource => text(now(resource)),
        }, nothing(refused, 'indexlifecycles'))),
        section('Snapshots', snapshots.length > 0 && h('p', {class: 'hint'},
            'To restore an index, open its cluster. That page counts the documents of one index: the totals here can hide an emptied one.',
        ), table('Snapshots', newest(snapshots, started), {
            State: stateOf,
            Snapshot: title,
            Cluster: snapshot => {
                const cluster = clusterOfSnapshot(snapshot, snapshotrepositories);
                return cluster && link('ElasticCluster', snapshot.metadata.namespace, cluster);
            },
            Repository: ({spec, metadata}) => link('SnapshotRepository', metadata.namespace, spec.repositoryRef.name),
            Started: resource => ago(started(resource)),
            Indices: ({status}) => number(status?.indices),
            'All documents': ({status}) => number(status?.documents),
            'What happens': resource => progress(resource) ?? text(now(resource)),
        }, nothing(refused, 'snapshots'))),
    ];
}

export async function restores() {
    const found = await visible('restores', 'migrations');
    return [
        h('h1', {}, 'Restores and migrations'),
        tally([...found.restores, ...found.migrations]),
        refusals(found.refused),
        section('Restores', table('Restores', newest(found.restores, started), {
            State: stateOf,
            Restore: title,
            Snapshot: ({status}) => status?.snapshot,
            Into: ({status}) => status?.cluster,
            Started: resource => ago(started(resource)),
            Verified: ({status}) => status?.verification && `${number(status.verification.documents)} documents`,
            'What happens': resource => [progress(resource), text(now(resource))],
        }, nothing(found.refused, 'restores'))),
        section('Migrations', table('Migrations', newest(found.migrations, started), {
            State: stateOf,
            Migration: title,
            From: ({status}) => status?.source,
            To: ({status}) => status?.target,
            Started: resource => ago(started(resource)),
            'What happens': resource => [step(resource), text(now(resource))],
        }, nothing(found.refused, 'migrations'))),
    ];
}

export async function contentAndUsers() {
    const {clustercontents, elasticusers, refused} = await visible('clustercontents', 'elasticusers');
    return [
        h('h1', {}, 'Content and users'),
        tally([...clustercontents, ...elasticusers]),
        refusals(refused),
        section('Content', table('Content', sorted(clustercontents), {
            State: stateOf,
            Content: title,
            Cluster: clusterOf,
            Applied: applied,
            'What happens': resource => text(now(resource)),
        }, nothing(refused, 'clustercontents'))),
        section('Users', table('Users', sorted(elasticusers), {
            State: stateOf,
            User: title,
            Cluster: clusterOf,
            Roles: ({spec}) => text(spec.roles.join(', ')),
            Issued: ({status}) => ago(status?.issued),
            'Next rotation': ({status}) => ago(status?.nextRotation),
            'What happens': resource => text(now(resource)),
        }, nothing(refused, 'elasticusers'))),
    ];
}

export async function kibanas() {
    const found = await visible('kibanas');
    return [
        h('h1', {}, 'Kibana'),
        tally(found.kibanas),
        table('Kibana', sorted(found.kibanas), {
            State: stateOf,
            Kibana: title,
            Cluster: clusterOf,
            Pods: pods,
            Version: ({status}) => status?.version,
            Address: ({spec}) => address(spec.publicBaseUrl),
            'What happens': resource => text(now(resource)),
        }, nothing(found.refused, 'kibanas')),
    ];
}

export async function history() {
    const [found, seen] = await Promise.all([visible(...Object.keys(KINDS)), events()]);
    return [
        h('h1', {}, 'Timeline'),
        refusals(found.refused),
        timeline(Object.keys(KINDS).flatMap(plural => found[plural]), seen),
    ];
}
