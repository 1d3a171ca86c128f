// The backups of a cluster over time: the picture, and the run that the user has chosen in it.
import {chart, extent, runAt} from './chart.js';
import {command, plugin} from './commands.js';
import {indexNames, readCounts, unread, withDocumentsOf} from './counts.js';
import {h, patch} from './dom.js';
import {paragraph} from './messages.js';
import {badge, link} from './parts.js';
import {hasProblem} from './runs.js';
import {isServing} from './state.js';
import {DAY, clock, counted, date, number} from './text.js';

const RANGES = new Map([['24 h', DAY], ['7 days', 7 * DAY], ['30 days', 30 * DAY], ['All', undefined]]);
const MOST_NAMES = 3;
const KEYS = new Map([['ArrowLeft', 'earlier'], ['ArrowRight', 'later'], ['Home', 'first'], ['End', 'last'], ['PageUp', 'earlierFailure'], ['PageDown', 'laterFailure']]);

/** The runs on the page, and what the user has chosen. The choice stays when the page reads the runs again. */
let shown = {};

export function backupHistory(cluster, runs, repositories) {
    const choice = shown.cluster?.metadata.uid === cluster.metadata.uid ? shown : {range: 'All', index: ''};
    shown = {...choice, cluster, runs, repositories, address: location.hash};
    count();
    return figure();
}

function inRange() {
    const length = RANGES.get(shown.range);
    return shown.runs.filter(({time}) => !length || time >= Date.now() - length);
}

/** Reads the counts that the picture needs for the entered indices. After a failure, the next refresh tries again. */
async function count() {
    const {uid, namespace} = shown.cluster.metadata;
    const isWanted = () => shown.address === location.hash && shown.cluster.metadata.uid === uid && indexNames(shown.index).length > 0;
    try {
        await readCounts(namespace, () => (isWanted() ? inRange() : []), () => redraw({isRefused: false}));
    } catch (failure) {
        if (isWanted()) redraw({isRefused: failure.status === 403});
    }
}

/** The runs in the chosen range. Until the user chooses one, it is the newest snapshot that can be restored. */
function visible() {
    const names = indexNames(shown.index);
    const runs = names.length > 0 ? withDocumentsOf(names, inRange()) : inRange();
    const chosen = runs.find(({key}) => key === shown.key) ?? runs.findLast(canRestore) ?? runs.at(-1);
    const at = runs.indexOf(chosen);
    const moves = {
        earlier: runs[at - 1],
        later: runs[at + 1],
        first: runs[0],
        last: runs.at(-1),
        earlierFailure: runs.slice(0, at).findLast(hasProblem),
        laterFailure: runs.slice(at + 1).find(hasProblem),
    };
    return {runs, chosen, at, moves, edges: extent(shown.runs, RANGES.get(shown.range))};
}

function figure() {
    const {runs, chosen, at, moves, edges} = visible();
    const ranges = [...RANGES].filter(([name, length]) => !length || name === shown.range || shown.runs[0].time < Date.now() - length);
    const button = (move, label, text) => h('button', {type: 'button', 'data-move': move, 'aria-label': label, title: label, 'aria-disabled': String(!moves[move])}, text);
    return h('figure', {id: 'history'},
        h('figcaption', {},
            h('div', {}, h('b', {}, `Documents${ofIndices()} in each snapshot`), h('p', {class: 'muted'}, summary(runs), countsMissing(runs))),
            indexField(),
            ranges.length > 1 && h('div', {class: 'buttons', role: 'group', 'aria-label': 'Range'},
                ranges.map(([name]) => h('button', {type: 'button', 'data-range': name, 'aria-pressed': String(name === shown.range)}, name)))),
        chart(runs, edges, chosen, chosen && {
            class: 'runs', tabindex: 0, role: 'slider', 'aria-label': 'Snapshots and drills. Arrow keys choose one, Page Up and Page Down a failure',
            'aria-valuemin': 1, 'aria-valuemax': runs.length, 'aria-valuenow': at + 1, 'aria-valuetext': `${nameOf(chosen)}: ${chosen.text}, ${measures(chosen)}`,
        }),
        chosen && h('div', {class: 'run'},
            headline(chosen),
            h('div', {class: 'buttons'},
                runs.some(hasProblem) && button('earlierFailure', 'Earlier failure', '‹ Failure'),
                button('earlier', 'Earlier', '‹'),
                button('later', 'Later', '›'),
                runs.some(hasProblem) && button('laterFailure', 'Later failure', 'Failure ›')),
            (chosen.tone !== 'good' || chosen.isPartial) && paragraph(chosen.message, chosen.status),
            canRestore(chosen) && isServing(shown.cluster) && restore(chosen)));
}

const ofIndices = () => (indexNames(shown.index).length > 0 ? ` of ${indexNames(shown.index).join(', ')}` : '');

const indexField = () => h('label', {}, 'Index ', h('input', {
    id: 'index', value: shown.index, placeholder: 'all', title: 'Indices, data streams or patterns, such as logs-*', autocomplete: 'off', spellcheck: 'false', autocapitalize: 'none'}));

function countsMissing(runs) {
    const left = ofIndices() ? unread(runs).length : 0;
    return left > 0 && (shown.isRefused ? ' · You have no permission to read the ConfigMaps with the counts' : ` · ${number(left)} not read yet`);
}

function summary(runs) {
    const part = (all, noun) => {
        const {skipped = [], failed = [], doubtful = []} = Object.groupBy(all.filter(hasProblem),
            ({tone, text}) => (text === 'Skipped' ? 'skipped' : tone === 'bad' ? 'failed' : 'doubtful'));
        const troubles = [[failed, 'failed'], [doubtful, 'in doubt'], [skipped, 'skipped']].filter(([some]) => some.length);
        return [counted(all.length - skipped.length, noun), ...troubles.map(([some, text]) => `${number(some.length)} ${text}`)].join(', ');
    };
    return `${part(runs.filter(run => !run.isDrill), 'snapshot')} · ${part(runs.filter(run => run.isDrill), 'drill')}`;
}

const nameOf = ({isDrill, name, schedule}) => `${isDrill ? 'Drill' : 'Snapshot'} ${name ?? `of ${schedule}`}`;

const measures = ({time, documents}) => `${date(time)}, ${clock(time)}${documents === undefined ? '' : ` · ${counted(documents, 'document')}`}`;

/** Why a complete snapshot may be the wrong one. */
function shortage(run) {
    if (!canRestore(run)) return undefined;
    if (run.absent?.length) return `Not in this snapshot: ${run.absent.join(', ')}`;
    if (ofIndices()) return run.documents === 0 && !run.uncounted.length && `No documents${ofIndices()}`;
    const {fuller, snapshot, newest} = shown.cluster.status?.recoveryPoint ?? {};
    return fuller && [snapshot, newest].includes(run.snapshot ?? run.name) && `Far fewer documents than ${fuller}`;
}

/** What the number of documents leaves out. */
function notCounted({isStored, documents, absent = [], uncounted = []}) {
    if (uncounted.length) return `Not counted: ${uncounted.length > MOST_NAMES ? `${number(uncounted.length)} indices` : uncounted.join(', ')}`;
    return isStored && documents === undefined && !absent.length && 'Number of documents unknown';
}

const headline = run => h('p', {class: 'which'},
    h('b', {}, run.kind ? [run.isDrill ? 'Drill ' : 'Snapshot ', link(run.kind, shown.cluster.metadata.namespace, run.name)] : nameOf(run)),
    shortage(run) ? badge('warn', shortage(run)) : badge(run.tone, run.text),
    notCounted(run) && badge('unknown', notCounted(run)),
    h('span', {class: 'muted'}, measures(run)));

const canRestore = run => run.isStored && !hasProblem(run);

/** The newest snapshot can have saved the damage. Without --snapshot the operator checks that, so only the user's choice adds it. */
function restore(run) {
    const {namespace, name} = shown.cluster.metadata;
    if (!ofIndices()) return hint('To restore an index, enter its name in the field Index.');
    if (run.absent?.length) return hint('Choose a snapshot that has it, or correct the name. Enter an index or a data stream, not an alias.');
    const isChosen = run.key === shown.key;
    const from = [...(isChosen ? ['--snapshot', run.name] : []), ...(shown.repositories.length > 1 ? ['--repository', run.repository] : [])];
    const line = (...how) => command(plugin(namespace, 'restore', name, indexNames(shown.index).join(), ...from, ...how));
    const source = isChosen ? 'this snapshot' : 'its newest snapshot';
    const obstacle = (run.hasStream && 'A data stream') || (run.uncounted?.length > 0 && 'An index that was not counted');
    const renamed = obstacle
        ? `Restore from ${source} under another name. ${obstacle} cannot be replaced. If it is deleted, you can leave out --to`
        : 'Or restore under another name';
    return h('dl', {class: 'commands restore'},
        !obstacle && h('div', {},
            h('dt', {}, `Restore from ${source}. An existing index is replaced, and kept as a copy. It refuses writes meanwhile`), h('dd', {}, line('--replace'))),
        h('div', {}, h('dt', {}, renamed), h('dd', {}, line('--to', 'restored-*'))));
}

const hint = text => h('p', {class: 'hint'}, text);

function redraw(change) {
    Object.assign(shown, change);
    const old = document.getElementById('history');
    if (old) patch(old, figure());
}

function choose(choice) {
    redraw(choice);
    count();
}

function move(name) {
    const run = visible().moves[name];
    if (run) choose({key: run.key});
}

addEventListener('click', event => {
    const {range, move: name} = event.target.closest('#history button')?.dataset ?? {};
    const picture = event.target.closest('#history .runs');
    if (range) choose({range});
    if (name) move(name);
    if (picture) {
        const {runs, edges} = visible();
        choose({key: runAt(runs, edges, picture, event).key});
    }
});

addEventListener('keydown', event => {
    if (!event.target.matches('#history .runs') || !KEYS.has(event.key) || event.altKey || event.metaKey) return;
    event.preventDefault();
    move(KEYS.get(event.key));
});

addEventListener('input', ({target}) => target.id === 'index' && choose({index: target.value}));
addEventListener('resize', () => redraw({}));
