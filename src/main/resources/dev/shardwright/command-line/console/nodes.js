// The nodes of a cluster: status.plan, with the host and the volume of each.
import {copyButton, plugin} from './commands.js';
import {h, icon} from './dom.js';
import {isOperatorDown} from './kubernetes.js';
import {message as readable} from './messages.js';
import {badge, section, table} from './parts.js';
import {nodeTone} from './state.js';

const volume = ({Capacity, StorageClass, Status}) => (Status === 'Bound' ? `${Capacity} ${StorageClass ?? ''}` : Status);

export function nodeTable({status, metadata: {namespace, name}}, pods, claims, said) {
    const plan = status?.plan ?? [];
    const kept = claims.filter(({Name}) => !plan.some(({node}) => Name === `data-${node}`));
    // The finding about an unhealthy node has only its own answer.
    const isExplained = node => status.findings?.some(({reason, subject}) => reason !== 'NodeUnhealthy' && subject?.split(',').includes(node));
    const waitOf = ({node, message}) => {
        const first = plan.find(other => other.message === message).node;
        if (first !== node) return `the same as ${first}`;
        return said.has(message) || isExplained(node) ? 'see above' : readable(message, status);
    };
    const rows = table('Nodes', plan, {
        Node: entry => h('span', {class: 'title'}, badge(nodeTone(entry), entry.node), h('small', {}, pods.find(({Name}) => Name === entry.node)?.Node)),
        Roles: ({roles, master, state}) => [master && state === 'Member' && h('b', {class: 'badge'}, icon('master'), 'elected master'), h('span', {class: 'reason'}, roles?.join(', '))],
        Disk: entry => [disk(entry), h('small', {}, claims.filter(({Name}) => Name === `data-${entry.node}`).map(volume))],
        Restarts: ({restarts}) => restarts !== undefined && h(restarts ? 'b' : 'span', {}, restarts),
        State: entry => [
            h('span', {class: 'step'}, entry.state, change(entry), entry.blockedBy && h('code', {}, entry.blockedBy)),
            entry.message && h('span', {class: 'reason'}, waitOf(entry)),
        ],
        Logs: ({node, state}) => state !== 'Absent' && copyButton(plugin(namespace, 'logs', name, node), 'logs'),
    }, 'The operator has not planned any node yet.');
    plan.forEach(({message}) => said.once(message));
    return [
        h('section', {class: 'plan'}, h('h2', {}, isOperatorDown ? 'Nodes, as last seen' : 'Nodes'), rows),
        kept.length > 0 && section('Volumes without a node', h('p', {class: 'muted'}, 'They are kept with their data. A new node of the same name uses them.'),
            h('ul', {class: 'kept'}, kept.map(claim => h('li', {}, claim.Name, ' ', h('small', {}, volume(claim)))))),
    ];
}

/** Users can change the watermarks, so only the operator knows whether a disk is too full. */
function disk({node, diskPercent, diskWatermark}) {
    const tone = diskWatermark && (diskWatermark === 'low' ? 'warn' : 'bad');
    return [
        diskPercent !== undefined && h('span', {class: 'progress'},
            h('meter', {class: tone, max: 100, value: diskPercent, 'aria-label': `Disk of ${node}`}), `${diskPercent} %`),
        tone && h('div', {}, badge(tone, `at the ${diskWatermark.replace('_', '-')} watermark`)),
    ];
}

function change({intent, changed}) {
    if (changed) return h('span', {class: 'tag done'}, 'Changed');
    return intent !== 'Keep' && h('span', {class: 'tag'}, intent);
}
