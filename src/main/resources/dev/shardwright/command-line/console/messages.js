// The messages of the operator: with links to the manual and commands for copying, and each of them once on a page.
import {COMMAND, command, completed} from './commands.js';
import {h} from './dom.js';

/** The same address as in the runbook_url of the alerts. */
const MANUAL = 'https://github.com/shardwright/shardwright/blob/main/';

const PAGE = String.raw`(?<![\w/.-])docs/[\w/-]+\.md(?:#[\w-]+)?`;
/** Only a command that is announced and ends its sentence has a known beginning and end. "kubectl drain waits" is none. */
const ANNOUNCED = String.raw`(?<=^|: |\b(?:[Ss]ee|[Rr]un|with) )${COMMAND}(?:[.,;](?= |$)|$)|\x60${COMMAND}\x60`;
const SPECIAL = new RegExp(`(${PAGE}|${ANNOUNCED})`, 'u');

export const message = (text, namespace) => text.split(SPECIAL).map((part, i) => {
    if (i % 2 === 0) return part;
    if (part.startsWith('docs/')) return h('a', {href: MANUAL + part, target: '_blank', rel: 'noreferrer'}, part);
    const line = completed(part.replace(/^`|[`.,;]$/g, ''), namespace);
    return line ? command(line) : part;
});

export const paragraph = (text, namespace) => Boolean(text) && h('p', {}, message(text, namespace));

const ADVICE = await fetch('advice.txt').then(answer => answer.text()).then(text => new Map(
    text.split('\n').map(line => line.split('|')).map(([, type, reason, ...help]) => [`${type}|${reason}`, help.join('|')])));

/** The names for the placeholders of the advice. A cluster in another namespace fits into no command. */
function names({kind, metadata: {name, namespace}, spec = {}, status = {}}) {
    const ofSpec = spec.clusterRef?.namespace ? undefined : spec.clusterRef?.name;
    const repository = (spec.template?.spec ?? spec).repositoryRef?.name;
    return {name, namespace, repository, cluster: kind === 'ElasticCluster' ? name : ofSpec ?? status.cluster};
}

/** What to do about a condition: the table of `kubectl shardwright why`, without the commands that lack a name. */
export function advice(resource, {type, reason}) {
    const help = ADVICE.get(`${resource.kind === 'ElasticCluster' ? type : resource.kind}|${reason}`);
    if (!help || help.startsWith('no action')) return undefined;
    const known = names(resource);
    return help.replace(/<(\w+)>/g, (placeholder, word) => known[word] ?? placeholder)
        .split('. ').filter(sentence => !/kubectl .*<\w+>/.test(sentence)).join('. ');
}

export const toDo = (text, namespace) => Boolean(text) && h('p', {class: 'advice'}, h('b', {}, 'What to do: '), message(text, namespace));

const sentences = text => text.split(/(?<=[.;]) /);
const plain = text => text.toLowerCase().replace(/[.;]$/, '');

/** The operator shortens a message in its middle. This returns it whole if it is one of `sources`, with what was put before it. */
export function unshortened(text, sources) {
    const [head, tail] = text.split(' … ');
    for (const source of sources) {
        if (tail === undefined || !source?.endsWith(tail)) continue;
        const start = head.indexOf(source.slice(0, 30));
        if (start >= 0) return head.slice(0, start) + source;
    }
    return text;
}

/** Whether two messages begin with the same fact. One of them can have a name before it. */
export function overlap(one, other) {
    const has = (text, part) => plain(text).includes(plain(sentences(part)[0]));
    return Boolean(one && other) && (has(one, other) || has(other, one));
}

/** What a page has said so far. The operator puts one message into the verdict, conditions, the plan and an event. */
export class Said {
    #text = '';

    /** Whole words only: node-1 is not said by node-12. */
    #contains(sentence) {
        const literal = plain(sentence).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
        return new RegExp(`(?<![\\w-])${literal}(?![\\w-])`).test(this.#text);
    }

    has(text) {
        return sentences(text).every(sentence => this.#contains(sentence));
    }

    /** The sentences of a text that are new. From now on, they count as said. */
    rest(text = '') {
        const rest = sentences(text).filter(sentence => !this.#contains(sentence)).join(' ').replace(/;$/, '');
        this.#text += `\n${text.toLowerCase()}`;
        return rest;
    }
}
