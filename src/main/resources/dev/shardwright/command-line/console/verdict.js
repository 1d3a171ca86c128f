// The top of a cluster's page: the verdict of the operator, the problems behind it, and the running work.
import {command} from './commands.js';
import {h, icon} from './dom.js';
import {isOperatorDown} from './kubernetes.js';
import {advice, message as readable, overlap, paragraph} from './messages.js';
import {card, reference, workBar} from './parts.js';
import {condition, problems, state, trustedVerdict, workOfVerdict} from './state.js';
import {words} from './text.js';

/** What the cluster reports about itself. The verdict and the table of nodes replace the conditions for a planned change, and findings replace Ready. */
function concerns(cluster) {
    const {verdict, findings = []} = cluster.status ?? {};
    const isPlanned = ['Working', 'Stopped', 'Paused'].includes(verdict?.state);
    const hasCause = findings.length > 0 && condition(cluster, 'Stalled')?.status === 'True';
    const namesShard = ({reason}) => reason === 'HealthRed' && !findings.some(finding => finding.reason === 'ShardsNotAllocated');
    const isReplaced = found => verdict && (found.type === 'Reconciling' || (found.type === 'Ready' && (isPlanned || (hasCause && !namesShard(found)))));
    return [
        ...problems(cluster).filter(found => !isReplaced(found)).map(found => (namesShard(found) ? withoutFindings(found, cluster.status) : found)),
        ...findings.map(finding => ({...finding, type: 'Stalled'})),
    ];
}

/** The condition of a red cluster begins with the whole finding about its missing nodes, and then names the shard. */
function withoutFindings(ready, {findings = [], remedies = []}) {
    const causeOf = ({message = ''}) => remedies.reduce((rest, {description, text}) => rest.replace(`. ${description}: ${text}`, ''), message);
    return {...ready, message: findings.map(causeOf).filter(Boolean).reduce((rest, cause) => rest.replace(`${cause}; `, ''), ready.message ?? '')};
}

/** A message that is new, and the advice for its reason. */
const explained = (cluster, found, said) => [
    paragraph(said.once(found.message), cluster.status),
    advice(cluster, found, said),
];

export function verdictOf(cluster, said) {
    const {namespace} = cluster.metadata;
    const {tone, text, verdict} = state(cluster);
    const written = trustedVerdict(cluster);
    const cause = written?.message ?? concerns(cluster).find(({message}) => message?.startsWith(`${written?.cause}. `))?.message ?? verdict.cause;
    const work = workOfVerdict(cluster);
    return h('section', {class: `verdict ${tone}`, 'aria-label': 'Verdict'},
        icon(tone),
        h('div', {},
            h('h2', {}, text),
            cause && h('p', {class: 'cause'},
                written?.resource && [reference(written.namespace ?? namespace, written.resource), ': '],
                readable(said.once(cause), cluster.status)),
            verdict.last && h('p', {class: 'muted'}, `The last verdict: ${verdict.last}`),
            work && workBar(work),
            concerns(cluster).filter(found => overlap(cause, found.message)).map(found => explained(cluster, found, said)),
            verdict.command && !said.has(written?.command ?? verdict.command)
                && h('p', {class: 'next'}, h('b', {}, 'Next step: '), written ? readable(written.command, cluster.status) : command(verdict.command)),
            resourceProblems(cluster, said)));
}

/** Resources with the same message share one entry. */
const resourceProblems = ({metadata: {namespace}, status}, said) => status?.verdict?.problems?.length > 0 && h('ul', {class: 'problems', 'aria-label': 'Resources that need attention'},
    [...Map.groupBy(status.verdict.problems, problem => `${problem.namespace} ${problem.reason} ${problem.message}`).values()].map(same => h('li', {},
        h('div', {}, same.map(problem => h('p', {},
            reference(problem.namespace ?? namespace, problem.resource), problem.namespace && h('small', {}, ` in ${problem.namespace}`)))),
        h('div', {}, h('b', {}, words(same[0].reason)), paragraph(said.once(same[0].message), status)))));

/** What the cluster reports besides the cause of its verdict. */
export const otherConcerns = (cluster, said) => concerns(cluster).map(found => {
    const message = (found.type === 'Reconciling' && cluster.status.waitingFor) || found.message || '';
    return !said.has(message) && card(toneOf(cluster, found), words(found.reason), explained(cluster, {...found, message}, said));
});

function toneOf(cluster, found) {
    if (found.type === 'Reconciling') return 'busy';
    if (found.type !== 'Stalled') return 'warn';
    return found === condition(cluster, 'Stalled') ? 'bad' : 'event';
}

/** The work that the verdict does not show, and a wait that no node explains. */
export function runningWork(cluster, said) {
    const {namespace} = cluster.metadata;
    const {work = [], plan = [], waitingFor = '', verdict} = cluster.status ?? {};
    const entries = work.filter(entry => entry !== workOfVerdict(cluster)).map(entry => h('li', {},
        paragraph(entry.message, cluster.status),
        workBar(entry),
        entry.resource && h('p', {}, reference(namespace, entry.resource))));
    const isInTable = plan.some(({node, message}) => message && (waitingFor.startsWith(node) || overlap(waitingFor, message)));
    const isFinding = waitingFor.startsWith(`${condition(cluster, 'Stalled')?.reason}: `);
    const wait = verdict && !isInTable && !isFinding && paragraph(said.once(waitingFor), cluster.status);
    return (entries.length > 0 || wait) && h('section', {class: 'panel'}, h('h2', {}, isOperatorDown ? 'Work, as last seen' : 'Running work'), h('ul', {}, entries), wait);
}
