// Parts that several views share.
import {h, icon} from './dom.js';
import {KINDS, SHORT_NAMES, isOperatorDown, scope} from './kubernetes.js';
import {STATES, hold, isUnwatched, nodeTone, sorted, state} from './state.js';
import {age, ago, counted, number, words} from './text.js';

const PLURALS = Object.fromEntries(Object.entries(KINDS).map(([plural, kind]) => [kind, plural]));
const MOST_NODES = 24;

export const link = (kind, namespace, name) =>
    h('a', {href: `#/${PLURALS[kind]}/${encodeURIComponent(namespace)}/${encodeURIComponent(name)}`}, name);

/** A resource that a status names, such as essched/nightly. */
export function reference(namespace, text) {
    const [, shortName, name] = /^([a-z]+)\/([a-z0-9.-]+)$/.exec(text) ?? [];
    if (!Object.hasOwn(SHORT_NAMES, shortName)) return text;
    return [h('span', {class: 'muted'}, `${SHORT_NAMES[shortName]} `), link(SHORT_NAMES[shortName], namespace, name)];
}

/** The name as a link, with the namespace below it if the page shows several. */
export const title = ({kind, metadata}) =>
    h('span', {class: 'title'}, link(kind, metadata.namespace, metadata.name), !scope && h('small', {}, metadata.namespace));

/** The cluster that a resource names: a link, or the address of an external one. */
export const clusterOf = ({spec, metadata}) =>
    (spec.clusterRef ? link('ElasticCluster', spec.clusterRef.namespace ?? metadata.namespace, spec.clusterRef.name) : spec.external.url);

/** How many objects and settings of a ClusterContent need no change. */
export const applied = ({status}) => status?.declared !== undefined && `${number(status.applied ?? 0)} of ${number(status.declared)}`;

export const address = url => (/^https?:/.test(url ?? '') ? h('a', {href: url, rel: 'noreferrer'}, url) : url);

export const badge = (tone, text) => h('span', {class: `badge ${tone}`}, icon(tone), h('span', {}, text));

export function stateOf(resource) {
    const {tone, text} = state(resource);
    const held = hold(resource);
    return held && held !== text ? h('span', {class: 'states'}, badge('idle', held), badge(tone, text)) : badge(tone, text);
}

/** A node that stops can still report a health, which no client gets. */
export function health({status}) {
    const value = isOperatorDown || status?.nodes?.startsWith('0/') ? 'unknown' : status?.health ?? 'unknown';
    return h('span', {class: `health ${value}`}, value);
}

/** A number that is true only while the operator renews it. */
const reported = text => (isOperatorDown && text ? `last seen ${text}` : text);

/** The ready and the wanted pods of a Kibana. */
export const pods = ({status}) => status?.replicas !== undefined && reported(`${status.readyReplicas ?? 0}/${status.replicas}`);

/** When the nodes have last verified a repository. */
export const verified = ({status}) => status?.verifiedAt && [ago(status.verifiedAt), status.verifiedNodes > 0 && ` by ${counted(status.verifiedNodes, 'node')}`];

const isInDoubt = ({status}) => status?.inDoubt > 0 && status.inDoubt === status.kept;

const newestOf = (schedules, field) => schedules.map(({status}) => status?.[field]?.at ?? '').sort().at(-1);

/** The last drill of these schedules that has proven a restore, and what speaks against it. All views judge it here. */
export function proof(schedules) {
    const trusted = schedules.filter(schedule => !isInDoubt(schedule));
    if (!trusted.length) return schedules.length ? badge('bad', 'in doubt') : h('span', {class: 'muted'}, 'no schedule');
    const last = newestOf(trusted, 'lastProof');
    if (!last) return trusted.some(({spec}) => spec.drill) ? badge('warn', 'never') : h('span', {class: 'muted'}, 'no drill');
    // A skipped drill has found nothing wrong.
    const failed = newestOf(trusted.filter(({status}) => status?.lastFailedDrill?.at !== status?.lastSkippedDrill?.at), 'lastFailedDrill');
    return [ago(last), failed > last && h('div', {}, badge('bad', 'a later drill failed'))];
}

export const outcomeOf = ({outcome, untilNextRun}) => words(outcome) + (untilNextRun ? ', until the next run' : '');

export const needsAction = ({action, untilNextRun}) => Boolean(action) && !untilNextRun;

export const isOverdue = ({overdueAt}) => Date.parse(overdueAt) <= Date.now();

/** The age of the snapshot that a recovery of a cluster would take, and what speaks against it. */
export function recovery({spec, status}) {
    const point = status?.recoveryPoint;
    if (!point?.outcome) return undefined;
    const outcome = badge(needsAction(point) ? 'warn' : 'unknown', outcomeOf(point));
    if (!point.startedAt) return outcome;
    return [
        ago(point.startedAt),
        point.outcome === 'Stops' && h('div', {}, outcome),
        isOverdue(point) && h('div', {}, badge('warn', 'Overdue')),
        point.missing && h('div', {}, badge('warn', `${number(point.missing.count)} missing`)),
        !spec.restoreFrom && h('div', {class: 'muted'}, 'needs restoreFrom'),
    ];
}

/** How many nodes are ready, and a square for each. */
export function nodes({status}) {
    const plan = status?.plan ?? [];
    const squares = plan.length <= MOST_NODES && plan.map(node => h('i', {class: nodeTone(node), title: `${node.node}: ${node.state}`}));
    return h('span', {class: 'nodes'}, reported(status?.nodes), squares && h('span', {'aria-hidden': 'true'}, squares));
}

/** Columns are functions from a row to its content. Empty ones are left out. On narrow screens, each row becomes a card. */
export function table(caption, rows, columns, empty) {
    if (!rows.length) return h('p', {class: 'empty'}, empty);
    const labels = Object.keys(columns);
    const cells = rows.map(row => labels.map(label => h('td', {'data-label': label}, h('div', {}, columns[label](row)))));
    const isUsed = labels.map((_, column) => cells.some(row => row[column].textContent));
    const used = (_, column) => isUsed[column];
    return filtered(h('table', {'aria-label': caption},
        h('thead', {}, h('tr', {}, labels.filter(used).map(label => h('th', {scope: 'col'}, label)))),
        h('tbody', {}, cells.map(row => h('tr', {'data-row': true}, row.filter(used))))));
}

/** An element with rows, and the sentence that is shown while the filter hides all of them. */
export const filtered = rows => [rows, h('p', {class: 'empty unmatched', hidden: true}, 'No row has the text of the filter.')];

export const section = (heading, ...content) => h('section', {}, h('h2', {}, heading), content);

export const facts = all => h('dl', {class: 'facts'}, Object.entries(all).filter(([, value]) => value !== undefined && value !== '' && value !== false)
    .map(([label, value]) => h('div', {}, h('dt', {}, label), h('dd', {}, value))));

export const card = (tone, heading, ...content) => h('article', {}, icon(tone), h('div', {}, h('h3', {}, heading), content));

/** lastTransitionTime is when the status changed. The reason and the message can be much newer. */
export const lasting = ({status, lastTransitionTime}) => [status, ' for ', age(lastTransitionTime)];

export const conditions = ({status}) => section('Conditions',
    !status?.conditions?.length && h('p', {class: 'empty'}, 'The status has none yet.'), h('ul', {class: 'conditions'}, (status?.conditions ?? []).map(found =>
    h('li', {}, h('b', {}, found.type), h('span', {}, lasting(found)), h('small', {}, found.reason)))));

/** How many resources are in each state. Clusters are counted by their verdict. */
export function tally(resources) {
    const groups = Map.groupBy(sorted(resources).map(state), ({tone, text, verdict}) => (verdict ? text : STATES[tone]));
    return h('ul', {class: 'tally'}, [...groups].map(([text, all]) => h('li', {}, badge(all[0].tone, `${text}: ${number(all.length)}`))));
}

export function progress({status}) {
    if (!status || isUnwatched({status}) || status.finishedAt || status.percent === undefined) return undefined;
    return bar(status.percent, 100, `${status.percent} %${status.eta ? `, ${status.eta} left` : ''}`);
}

/** An entry of status.work. Its message has the numbers. */
export const workBar = ({message, percent}) => h('progress', {class: 'work', max: 100, value: percent, 'aria-label': message});

const bar = (value, max, text) => h('span', {class: 'progress'}, h('progress', {max, value, 'aria-label': 'Progress'}), text);

const RESTORE = [['Waiting'], ['Checking'], ['Preparing'], ['Restoring'], ['Verifying'], ['PuttingBack', 'Restoring settings']];
const MIGRATION = [['Registering', 'Repository'], ['Snapshotting', 'First snapshot'], ['Restoring', 'First copy'], ['Waiting', 'Ready for cutover'],
    ['CatchUp', 'Catching up'], ['Blocking', 'Blocking writes'], ['Delta', 'Last changes'], ['Switch', 'Switching']];

/** All steps of a Restore or Migration, and which one is current: -1 if none. */
function course({kind, status}) {
    const all = kind === 'Restore' ? RESTORE : MIGRATION;
    return [all.map(([step, text]) => text ?? step), status?.finishedAt || isOperatorDown ? -1 : all.findIndex(([step]) => (status?.step ?? status?.phase ?? '').startsWith(step))];
}

export function steps(resource) {
    const [all, at] = course(resource);
    return at >= 0 && h('ol', {class: 'steps'}, all.map((step, i) => h('li', {class: i < at ? 'done' : undefined, 'aria-current': i === at && 'step'}, step)));
}

/** The same in one line. */
export function step(resource) {
    const [all, at] = course(resource);
    return at >= 0 && bar(at + 1, all.length, `${all[at]}, step ${at + 1} of ${all.length}`);
}

export const refusals = (refused, where = place()) => refused.length > 0 && h('p', {class: 'notice'},
    `You have no permission to list ${refused.map(plural => KINDS[plural]).join(', ')} ${where}. They are missing on this page.`);

export const place = (namespace = scope) => (namespace ? `in namespace ${namespace}` : 'in all namespaces');
