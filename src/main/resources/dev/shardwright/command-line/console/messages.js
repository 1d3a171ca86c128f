// The messages of the operator: with links to the manual and commands for copying, and each of them once on a page.
import {command, commandLine, quote, withOptions} from './commands.js';
import {h} from './dom.js';
import {literal} from './text.js';

/** The same address as in the runbook_url of the alerts. */
const MANUAL = 'https://github.com/shardwright/shardwright/blob/main/';
const PAGE = /((?<![\w/.-])docs\/[\w/-]+\.md(?:#[\w-]+)?)/;

const withLinks = text => text.split(PAGE).map((part, i) => (i % 2 === 0 ? part : h('a', {href: MANUAL + part, target: '_blank', rel: 'noreferrer'}, part)));

/** `lines` has the command line for each part of the text that is a command. */
function withCommands(text, lines) {
    if (!lines.size) return withLinks(text);
    const longestFirst = [...lines.keys()].sort((a, b) => b.length - a.length);
    return text.split(new RegExp(`(${longestFirst.map(literal).join('|')})`)).flatMap((part, i) => (i % 2 === 0 ? withLinks(part) : command(lines.get(part))));
}

/** A text of the resource with this status. It can quote other people, so only what status.remedies lists is a command. */
export const message = (text, status) =>
    withCommands(text, new Map((status?.remedies ?? []).filter(remedy => remedy.text).map(remedy => [remedy.text, commandLine(remedy.command)])));

export const paragraph = (text, status) => Boolean(text) && h('p', {}, message(text, status));

const ADVICE = await fetch('advice.txt').then(answer => answer.text()).then(text => new Map(
    text.split('\n').map(line => line.split('|')).map(([, type, reason, ...help]) => [`${type}|${reason}`, help.join('|')])));

/** The names for the placeholders of the advice. A cluster in another namespace fits into no command. */
function names({kind, metadata: {name, namespace}, spec = {}, status = {}}) {
    const ofSpec = spec.clusterRef?.namespace ? undefined : spec.clusterRef?.name;
    const repository = (spec.template?.spec ?? spec).repositoryRef?.name;
    return {name, namespace, repository, cluster: kind === 'ElasticCluster' ? name : ofSpec ?? status.cluster};
}

const whatToDo = content => h('p', {class: 'advice'}, h('b', {}, 'What to do: '), content);

export const toDo = (text, status) => Boolean(text) && whatToDo(message(text, status));

/** What to do about a condition, without the commands that lack a name. The table is that of `kubectl shardwright why`: it marks commands with backticks. */
export function advice(resource, {type, reason}, said) {
    const help = ADVICE.get(`${resource.kind === 'ElasticCluster' ? type : resource.kind}|${reason}`);
    if (!help || help.startsWith('no action')) return undefined;
    const known = names(resource);
    const commandsIn = text => text.split('`').filter((_, i) => i % 2 === 1);
    const filled = help.replace(/<(\w+)>/g, (placeholder, word) => (known[word] ? quote(known[word]) : placeholder))
        .split('. ').filter(sentence => !commandsIn(sentence).some(text => /<\w+>/.test(text))).join('. ');
    const rest = said.rest(filled.replaceAll('`', ''));
    return Boolean(rest) && whatToDo(withCommands(rest, new Map(commandsIn(filled).map(text => [text, withOptions(text)]))));
}

const sentences = text => text.split(/(?<=[.;]) /);
const plain = text => text.toLowerCase().replace(/[.;]$/, '');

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
        return new RegExp(`(?<![\\w-])${literal(plain(sentence))}(?![\\w-])`).test(this.#text);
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
