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

/** The causes of a Failure that have no status in HTTP. */
export const NO_NAMESPACE = 'no namespace';
export const NO_CONSOLE = 'no console';
export const OTHER_CONSOLE = 'other console';
export const TOO_SLOW = 'too slow';

/** status is that of HTTP, or one of the above. */
export class Failure extends Error {
    constructor(status, message) {
        super(message);
        this.status = status;
    }
}

const TIMEOUT = 20_000;
let requests = new AbortController();

/** Ends the running requests. A browser opens only a few connections, so those that hang would delay the next ones. */
export function cancelRequests() {
    requests.abort();
    requests = new AbortController();
}

async function get(subject, query) {
    let answer, body;
    try {
        answer = await fetch(`data/${subject}?${new URLSearchParams(query)}`, {signal: AbortSignal.any([requests.signal, AbortSignal.timeout(TIMEOUT)])});
        body = await answer.text();
    } catch (error) {
        throw new Failure(error instanceof TypeError ? NO_CONSOLE : TOO_SLOW, error.message);
    }
    if (answer.ok) return JSON.parse(body);
    if (answer.headers.get('Content-Type') === 'application/json') throw new Failure(answer.status, JSON.parse(body).message);
    // The plugin itself answers with plain text. A console that was started later on the same port has another key.
    throw new Failure(answer.status === 403 ? OTHER_CONSOLE : answer.status, body);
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

/** `downFor` is for how long no operator has run. `isHidden` is true if the user may not find that out. */
export async function operator(namespace) {
    const seen = await get('operator', {namespace});
    isOperatorDown = Boolean(seen.downFor);
    return seen;
}

/** What the last read has found. Without an operator, a status describes the past. */
export let isOperatorDown = false;

/** False without the permission to find that out. */
export const lacksNamespace = namespace => get('namespace', {namespace}).then(() => false, failure => failure.status === 404);

/** The documents of each index in a snapshot, from this ConfigMap. undefined if that has no counts. */
export const counts = (namespace, name) => get('counts', {namespace, name}).catch(failure => {
    if (failure.status !== 404) throw failure;
});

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
