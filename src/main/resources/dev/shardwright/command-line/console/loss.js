// What a loss of a cluster would cost: its status.recoveryPoint.
import {h} from './dom.js';
import {paragraph, toDo} from './messages.js';
import {badge, facts, isOverdue, link, needsAction} from './parts.js';
import {age, ago, number} from './text.js';

const OUTCOMES = new Map([
    ['Stops', 'A recovery needs your choice'],
    ['StartsEmpty', 'All data: the cluster would start empty'],
]);

const listed = ({count, names = []} = {}) => names.join(', ') + (count > names.length ? ` and ${number(count - names.length)} more` : '');

export function loss(cluster, said) {
    const point = cluster.status?.recoveryPoint;
    return h('section', {class: 'panel loss'}, point?.outcome
        ? cost(cluster, point, said)
        : headed(h('p', {}, 'The operator names no snapshot from which this cluster would come back.')));
}

const headed = content => h('div', {}, h('h2', {}, 'What a loss would cost'), content);

function cost({spec, status, metadata: {namespace}}, point, said) {
    const restores = point.outcome === 'Restores' && point.startedAt;
    const headline = restores ? ['The changes of the last ', age(point.startedAt), point.missing && ', and the missing data']
        : (OUTCOMES.get(point.outcome) ?? 'Unknown') + (point.untilNextRun ? ', until the next run' : '');
    return [
        headed(h('p', {class: 'figure'}, needsAction(point) ? badge('warn', headline) : h('span', {}, headline))),
        facts({
            Snapshot: point.snapshot && [point.snapshot, !restores && [', ', ago(point.startedAt)]],
            Repository: link('SnapshotRepository', namespace, point.repository),
            Overdue: isOverdue(point) ? badge('warn', ['for ', age(point.overdueAt)]) : ago(point.overdueAt),
            Recovery: point.snapshot && !spec.restoreFrom && badge('warn', 'needs spec.restoreFrom'),
            'Data shrank': point.fuller && badge('warn', `${point.fuller} has many more documents`),
            Missing: listed(point.missing),
            Excluded: listed(point.excluded),
            'Newer than the snapshot': listed(point.newer),
            'Unreadable snapshots': listed(point.unreadable),
        }),
        toDo(said.once(point.action), status),
        point.message && !said.has(point.message) && h('details', {}, h('summary', {}, 'Details'), paragraph(point.message, status)),
    ];
}
