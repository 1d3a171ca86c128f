// Reads from kubectl shardwright console, which asks Kubernetes with the permissions of the user.

// Generated: do not edit, run make crds.
export const KINDS = {
    clustercontents: 'ClusterContent',
    elasticclusters: 'ElasticCluster',
    elasticusers: 'ElasticUser',
    indexlifecycles: 'IndexLifecycle',
    kibanas: 'Kibana',
    migrations: 'Migration',
    restores: 'Restore',
    snapshotrepositories: 'SnapshotRepository',
    snapshots: 'Snapshot',
    snapshotschedules: 'SnapshotSchedule',
};

export const SHORT_NAMES = {
    escontent: 'ClusterContent',
    esc: 'ElasticCluster',
    esuser: 'ElasticUser',
    eslife: 'IndexLifecycle',
    eskb: 'Kibana',
    esmig: 'Migration',
    esrestore: 'Restore',
    esrepo: 'SnapshotRepository',
    essnap: 'Snapshot',
    essched: 'SnapshotSchedule',
};

/** The namespace that the page shows; empty for all. */
export const scope = new URLSearchParams(location.search).get('namespace')?.trim() ?? '';

/** All namespaces in which resources were found. */
export const namespaces = new Set();

/** status is that of HTTP, or 0 without an answer. */
export class Failure extends Error {
    constructor(status, message) {
        super(message);
        this.status = status;
    }
}

async function get(plural, query) {
    let answer, body;
    try {
        answer = await fetch(`data/${plural}?${new URLSearchParams(query)}`, {signal: AbortSignal.timeout(60_000)});
        body = await answer.text();
    } catch (error) {
        throw new Failure(0, error.message);
    }
    if (answer.ok) return JSON.parse(body);
    let message = body;
    try {
        message = JSON.parse(body).message;
    } catch {
        // The plugin itself answers with plain text.
    }
    throw new Failure(answer.status, message);
}

const unlessForbidden = failure => {
    if (failure.status !== 403) throw failure;
};

async function list(plural, namespace = scope) {
    const {items} = await get(plural, {namespace});
    items.forEach(({metadata}) => namespaces.add(metadata.namespace));
    return items.map(item => ({...item, kind: KINDS[plural]}));
}

/** Several lists, by their names. Those that the user has no permission for are empty, and `refused` has their names. */
export async function lists(plurals, namespace = scope) {
    const found = await Promise.all(plurals.map(plural => list(plural, namespace).catch(unlessForbidden)));
    return {...Object.fromEntries(plurals.map((plural, i) => [plural, found[i] ?? []])), refused: plurals.filter((_, i) => !found[i])};
}

export const resource = (plural, namespace, name) => get(plural, {namespace, name});

/** The events about our resources, or about one of them. undefined without permission. */
export async function events(namespace = scope, about) {
    const query = about ? {namespace, kind: about.kind, name: about.metadata.name} : {namespace};
    return (await get('events', query).catch(unlessForbidden))?.items;
}

/** What `kubectl get` shows of the objects of a cluster: one object for each row, with the names of the columns. Nothing without permission. */
export async function rows(plural, namespace, cluster) {
    const table = await get(plural, {namespace, name: cluster}).catch(unlessForbidden);
    return table?.rows?.map(row => Object.fromEntries(row.cells.map((cell, i) => [table.columnDefinitions[i].name, cell]))) ?? [];
}
