// Events and changes of conditions, newest first.
import {h, icon} from './dom.js';
import {KINDS} from './kubernetes.js';
import {message as readable} from './messages.js';
import {filtered, link} from './parts.js';
import {toneOf} from './state.js';
import {clock, date} from './text.js';

const MOST = 200;
/** The operator writes an event together with the condition that it is about. */
const SAME = 60_000;

const fromEvent = ({type, reason, message, count, series, lastTimestamp, eventTime, metadata, involvedObject: {kind, namespace, name}}) => ({
    time: series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp,
    order: Number(metadata.resourceVersion),
    tone: type === 'Warning' ? 'warn' : 'event',
    heading: reason,
    count: series?.count ?? count,
    reason, message, kind, namespace, name,
});

/**
 * lastTransitionTime is when a condition became True or False. Its reason and message can be much newer, so they are not
 * shown at that time. Only the result of work that has ended is as old as its condition.
 */
const fromConditions = resource => (resource.status?.conditions ?? []).map(condition => ({
    time: condition.lastTransitionTime,
    order: 0,
    ...(condition.type === 'Succeeded' && condition.status !== 'Unknown'
        ? {tone: toneOf(resource, condition), heading: condition.reason, message: condition.message}
        : {tone: 'event', heading: `${condition.type} became ${condition.status}`}),
    reason: condition.reason,
    kind: resource.kind,
    namespace: resource.metadata.namespace,
    name: resource.metadata.name,
}));

/** `said` is for the page of one resource. A message that the page already has is left out, and its time stays. */
export function timeline(resources, events, said) {
    const written = (events ?? []).filter(event => Object.values(KINDS).includes(event.involvedObject.kind)).map(fromEvent);
    const key = ({kind, namespace, name, reason}) => [kind, namespace, name, reason].join();
    const times = Map.groupBy(written, key);
    const changes = resources.flatMap(fromConditions)
        .filter(change => !times.get(key(change))?.some(({time}) => Math.abs(Date.parse(time) - Date.parse(change.time)) < SAME));
    // Times have whole seconds. Within one, a later event has a higher resourceVersion.
    const entries = [...written, ...changes].sort((a, b) => Date.parse(b.time) - Date.parse(a.time) || b.order - a.order).slice(0, MOST);
    const statuses = new Map(resources.map(({kind, metadata, status}) => [key({kind, ...metadata}), status]));
    const without = !events && h('p', {class: 'notice'}, 'You have no permission to read events here. These are only the last changes of conditions.');
    if (!entries.length) return [without, h('p', {class: 'empty'}, 'There is nothing to show. Kubernetes keeps events for an hour by default.')];
    return [without, filtered(h('div', {}, [...Map.groupBy(entries, ({time}) => date(time))].map(([day, all]) => [
        h('h3', {class: 'day'}, day),
        h('ol', {class: 'timeline'}, all.map(entry => h('li', {'data-row': true},
            h('time', {datetime: entry.time}, clock(entry.time)),
            icon(entry.tone),
            h('div', {},
                h('strong', {}, entry.heading),
                !said && [' ', link(entry.kind, entry.namespace, entry.name), h('small', {}, ` ${entry.kind} in ${entry.namespace}`)],
                entry.count > 1 && h('small', {}, ` ${entry.count} times`),
                entry.message && !said?.has(entry.message) && h('p', {}, readable(entry.message, statuses.get(key({...entry, reason: undefined})))))))),
    ])))];
}
