// The snapshots and drills of a cluster, as one list by time.
import {condition, state} from './state.js';

const SCHEDULE = 'shardwright.dev/schedule';

/** What the status of a schedule still knows about a run whose resource is deleted, or never existed. */
const REMEMBERED = [
    {field: 'lastSuccess', isDrill: false, tone: 'good', text: 'Completed'},
    {field: 'lastFailure', isDrill: false, tone: 'bad', text: 'Failed'},
    {field: 'lastMissed', isDrill: false, tone: 'warn', text: 'Skipped'},
    {field: 'lastProof', isDrill: true, tone: 'good', text: 'Verified'},
    {field: 'lastSkippedDrill', isDrill: true, tone: 'warn', text: 'Skipped'},
    {field: 'lastFailedDrill', isDrill: true, tone: 'bad', text: 'Failed'},
];

/** The names of the SnapshotRepositories of a cluster. */
export const repositoriesOf = ({metadata}, repositories) => repositories
    .filter(({spec, metadata: {namespace}}) => namespace === metadata.namespace && spec.clusterRef?.name === metadata.name)
    .map(repository => repository.metadata.name);

/** The name of the ElasticCluster that a Snapshot is of; undefined if its repository is unknown or external. */
export const clusterOfSnapshot = ({spec, metadata: {namespace}}, repositories) => repositories
    .find(({metadata}) => metadata.namespace === namespace && metadata.name === spec.repositoryRef.name)?.spec.clusterRef?.name;

/** The schedules that store snapshots of a cluster. As in its verdict, one without a repository counts for each cluster. */
export function schedulesOf(cluster, schedules, repositories) {
    const own = repositoriesOf(cluster, repositories);
    return schedules.filter(schedule => schedule.metadata.namespace === cluster.metadata.namespace
        && (own.includes(schedule.spec.template.spec.repositoryRef.name) || condition(schedule, 'Ready')?.reason === 'RepositoryMissing'));
}

/** The oldest first. The lists are those of the cluster's namespace. `kind` is absent for a run without a resource. */
export function runsOf(cluster, {snapshotrepositories, snapshotschedules, snapshots, restores}) {
    const repositories = repositoriesOf(cluster, snapshotrepositories);
    const schedules = schedulesOf(cluster, snapshotschedules, snapshotrepositories);
    const isDrill = ({metadata}) => schedules.some(schedule => schedule.metadata.name === metadata.labels?.[SCHEDULE]);
    const runs = [...snapshots.filter(({spec}) => repositories.includes(spec.repositoryRef.name)), ...restores.filter(isDrill)].map(fromResource);
    for (const {status, metadata} of schedules) {
        for (const {field, ...run} of REMEMBERED) {
            const {name, at, message} = status?.[field] ?? {};
            const key = `${run.isDrill} ${name ?? at}`;
            if (at && !runs.some(other => other.key === key)) runs.push({...run, key, name, message, status, time: Date.parse(at), schedule: metadata.name});
        }
    }
    return runs.filter(({time}) => !Number.isNaN(time)).sort((a, b) => a.time - b.time);
}

function fromResource(resource) {
    const {kind, metadata, spec, status} = resource;
    const {tone, text, condition: cause} = state(resource);
    const isDrill = kind === 'Restore';
    return {
        key: `${isDrill} ${metadata.name}`,
        name: metadata.name,
        uid: metadata.uid,
        snapshot: status?.snapshot,
        repository: spec.repositoryRef?.name,
        countsConfigMap: status?.countsConfigMap,
        time: Date.parse(status?.startedAt ?? metadata.creationTimestamp),
        schedule: metadata.labels?.[SCHEDULE],
        documents: isDrill ? status?.verification?.documents : status?.documents,
        message: cause?.message,
        isPartial: cause?.reason === 'PartlyVerified',
        isStored: !isDrill && condition(resource, 'Succeeded')?.status === 'True',
        kind, status, isDrill, tone, text,
    };
}

export const hasProblem = ({tone}) => tone === 'bad' || tone === 'warn';
