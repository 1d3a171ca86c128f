// The page of a cluster. It begins with the same screen as `kubectl shardwright status NAME`.
import {command, plugin} from './commands.js';
import {h} from './dom.js';
import {backupHistory} from './history.js';
import {events, isOperatorDown, lists, rows} from './kubernetes.js';
import {loss} from './loss.js';
import {ShownMessages} from './messages.js';
import {nodeTable} from './nodes.js';
import {badge, conditions, link, place, proof, refusals, section, stateOf, table} from './parts.js';
import {repositoriesOf, runsOf, schedulesOf} from './runs.js';
import {condition, isRunning, isServing, nextRun, sorted} from './state.js';
import {DAY, ago, date, number} from './text.js';
import {timeline} from './timeline.js';
import {otherConcerns, runningWork, verdictOf} from './verdict.js';

const MOST_LINKS = 8;

export async function clusterPage(cluster) {
    const {namespace, name} = cluster.metadata;
    const [seen, pods, claims, stored, others] = await Promise.all([
        events(namespace, cluster),
        rows('pods', namespace, name),
        rows('persistentvolumeclaims', namespace, name),
        lists(['snapshotrepositories', 'snapshotschedules', 'snapshots', 'restores'], namespace),
        otherResources(cluster),
    ]);
    const {certificates = []} = cluster.status ?? {};
    const said = new ShownMessages();
    // Of two parts with the same message, the one that is built first shows it.
    const verdict = verdictOf(cluster, said);
    const cost = loss(cluster, said);
    return [
        verdict,
        h('div', {class: 'concerns'}, otherConcerns(cluster, said)),
        h('div', {class: 'panels'}, cost, runningWork(cluster, said)),
        nodeTable(cluster, pods, claims, said),
        backups(cluster, stored),
        commands(cluster, stored),
        h('div', {class: 'columns'},
            section('Timeline', timeline([cluster], seen, said)),
            h('aside', {},
                others,
                certificates.length > 0 && section('Certificates', h('ul', {class: 'pairs'}, certificates.map(certificate))),
                conditions(cluster))),
    ];
}

function backups(cluster, stored) {
    const {namespace} = cluster.metadata;
    const runs = runsOf(cluster, stored);
    const schedules = schedulesOf(cluster, stored.snapshotschedules, stored.snapshotrepositories);
    const refused = refusals(stored.refused, place(namespace));
    return section('Backups',
        refused,
        runs.length > 0 && backupHistory(cluster, runs, repositoriesOf(cluster, stored.snapshotrepositories)),
        table('Schedules', schedules, {
            Schedule: ({metadata}) => h('span', {class: 'title'}, link('SnapshotSchedule', namespace, metadata.name)),
            State: stateOf,
            'Last success': ({status}) => ago(status?.lastSuccess?.at) ?? h('span', {class: 'muted'}, 'none by this schedule'),
            'Next run': schedule => ago(nextRun(schedule)),
            'Restore proven': schedule => proof([schedule]),
        }, refused ? 'No schedule is shown.' : 'No SnapshotSchedule stores snapshots of this cluster.'));
}

/** Only those that can work now. */
function commands(cluster, stored) {
    const {namespace, name} = cluster.metadata;
    const repositories = isRunning(cluster) ? repositoriesOf(cluster, stored.snapshotrepositories) : [];
    const all = [
        ['Explain its state', 'why', name],
        ...backupCommands(cluster, stored),
        ...repositories.map(repository => ['List the snapshots of a repository', 'snapshots', repository]),
        !isOperatorDown && switchCommand(cluster),
    ];
    return section('Commands', h('dl', {class: 'commands'}, all.filter(Boolean).map(([purpose, ...words]) =>
        h('div', {}, h('dt', {}, purpose), h('dd', {}, command(plugin(namespace, ...words)))))));
}

/** One for each choice that the command backup would ask for. A red cluster has no complete snapshot to take. */
function backupCommands(cluster, {snapshotrepositories, snapshotschedules, refused}) {
    if (!isServing(cluster) || cluster.status.health === 'red' || refused.includes('snapshotschedules')) return [];
    const own = repositoriesOf(cluster, snapshotrepositories);
    const writable = snapshotrepositories.filter(({spec, metadata}) => own.includes(metadata.name) && !spec.readOnly);
    const choices = writable.flatMap(repository => {
        const schedules = snapshotschedules.filter(({spec}) => spec.template.spec.repositoryRef.name === repository.metadata.name);
        return schedules.length
            ? schedules.map(({metadata: {name}}) => ({repository, detail: `like the schedule ${name}`, option: ['--schedule', name]}))
            : [{repository, detail: `into ${repository.metadata.name}`, option: ['--repository', repository.metadata.name]}];
    });
    const isOnly = choices.length === 1;
    return choices.filter(({repository}) => takesSnapshots(condition(repository, 'Ready'))).map(({detail, option}) =>
        [`Take a snapshot now${isOnly ? '' : `, ${detail}`}`, 'backup', cluster.metadata.name, ...(isOnly ? [] : option)]);
}

const takesSnapshots = ready => ready?.status !== 'False' || ready.reason === 'StorageNotDurable';

/** The operator neither stops nor starts a paused cluster, and stops none that has not formed. */
function switchCommand(cluster) {
    const {spec: {paused, hibernate}, metadata: {name}} = cluster;
    if (paused) return ['End the pause. The operator then applies the spec', 'resume', name];
    if (hibernate) return ['Start the nodes', 'start', name];
    return condition(cluster, 'Bootstrapped')?.status === 'True' && ['Stop the nodes, and keep their data', 'stop', name];
}

/** With grants, users can be in other namespaces. Without the permission to list all, those of its own namespace are shown. */
async function otherResources({spec, metadata: {namespace, name}}) {
    const [own, all] = await Promise.all([
        lists(['kibanas', 'clustercontents', 'elasticusers'], namespace),
        spec.auth?.grants?.length > 0 && lists(['elasticusers'], ''),
    ]);
    const isHere = ({spec: {clusterRef}, metadata}) => clusterRef?.name === name && (clusterRef.namespace ?? metadata.namespace) === namespace;
    const users = all && !all.refused.length ? all.elasticusers : own.elasticusers;
    return [
        related('Kibana', 'kibanas', own.kibanas.filter(isHere), namespace),
        related('Content', 'content', own.clustercontents.filter(isHere), namespace),
        related('Users', 'content', users.filter(isHere), namespace),
        refusals(own.refused, place(namespace)) || (all && refusals(all.refused, 'in other namespaces')),
    ];
}

/** Links to the first resources, beginning with those that need somebody. `view` has all of them. */
const related = (heading, view, resources, namespace) => resources.length > 0 && section(heading,
    h('ul', {class: 'pairs'}, sorted(resources).slice(0, MOST_LINKS).map(found => h('li', {},
        h('span', {}, link(found.kind, found.metadata.namespace, found.metadata.name), found.metadata.namespace !== namespace && h('small', {}, ` ${found.metadata.namespace}`)),
        stateOf(found)))),
    resources.length > MOST_LINKS && h('p', {}, h('a', {href: `#/${view}`}, `and ${number(resources.length - MOST_LINKS)} more`)));

function certificate({name, notAfter, rotation}) {
    const days = (Date.parse(notAfter) - Date.now()) / DAY;
    const end = days < 0 ? badge('bad', 'expired') : days < 7 ? badge('warn', ago(notAfter)) : h('span', {}, date(notAfter));
    return h('li', {}, h('span', {}, name, rotation && h('small', {}, ` ${rotation}`)), end);
}
