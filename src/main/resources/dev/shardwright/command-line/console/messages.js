// The messages of the operator: with links to the manual and commands for copying, and each of them once on a page.
import {command, commandLine, quote, withOptions} from './commands.js';
import {h} from './dom.js';
import {literal} from './text.js';

/** The same address as in the runbook_url of the alerts. */
const MANUAL = 'https://github.com/shardwright/shardwright/blob/main/';
const PAGE = /((?<![\w/.-])docs\/[\w/-]+\.md(?:#[\w-]+)?)/;

const withLinks = text => text.split(PAGE).map((part, i) => (i % 2 === 0 ? part : h('a', {href: MANUAL + part, target: '_blank', rel: 'noreferrer'}, part)));

/** `lines` has the command line for each command that `pattern` finds in the text. */
function withCommands(text, lines, pattern = [...lines.keys()].sort((a, b) => b.length - a.length).map(literal).join('|')) {
    if (!lines.size) return withLinks(text);
    return text.split(new RegExp(`(${pattern})`)).flatMap((part, i) => (i % 2 === 0 ? withLinks(part) : command(lines.get(part))));
}

/** A command counts after its description, or as the whole text. Earlier releases stored no description. */
const patternOf = ({description, text}) => (description ? `(?<=^|${literal(description)}: )${literal(text)}(?=$|\\.(?!\\S))` : literal(text));

/** A text of the resource with this status. It can quote other people, so only what status.remedies lists is a command. */
export function message(text, status) {
    const remedies = (status?.remedies ?? []).filter(remedy => remedy.text).sort((a, b) => b.text.length - a.text.length);
    return withCommands(text, new Map(remedies.map(remedy => [remedy.text, commandLine(remedy.command)])), remedies.map(patternOf).join('|'));
}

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
    const plain = said.once(filled.replaceAll('`', ''));
    return Boolean(plain) && whatToDo(withCommands(plain, new Map(commandsIn(filled).map(text => [text, withOptions(text)]))));
}

/** Whether a text has this whole message. Only whole words count: node-12 does not have node-1. */
const contains = (text, part) => new RegExp(`(?<![\\w-])${literal(part)}(?![\\w-])`, 'i').test(text);

/** Whether one message has all of the other. It can have a name before it. */
export const overlap = (one, other) => Boolean(one && other) && (contains(one, other) || contains(other, one));

/** The messages that a page shows. The operator puts one message into the verdict, conditions, the plan and an event. */
export class ShownMessages {
    #messages = [];

    has(text) {
        return !text || this.#messages.some(shown => contains(shown, text));
    }

    /** The whole message, or nothing if the page has it. From now on, it counts as shown. */
    once(text = '') {
        if (this.has(text)) return '';
        this.#messages.push(text);
        return text;
    }
}
