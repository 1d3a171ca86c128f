// Commands for copying. The page never runs one.
import {h, icon} from './dom.js';

const SHOWN_FOR = 6_000;

/** The options with which the console was started, such as the context. A copied command must reach the same Kubernetes. */
export const OPTIONS = await fetch('options.json').then(answer => answer.json());

export const quote = word => (/^[\w@%+:,./-][\w@%+:,./=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

const joined = words => words.map(quote).join(' ');

/** A command line of the kubectl plugin. The namespace can be empty. */
export const plugin = (namespace, ...words) => joined(['kubectl', 'shardwright', ...words, ...(namespace ? ['-n', namespace] : []), ...OPTIONS]);

/** A word in which the shell expands and runs nothing. Outside of quotes, punctuation at its end belongs to the sentence. */
const PART = String.raw`[\w@%+=/-]|[:,.]+(?=[\w@%+=/'"-])|'[^'\p{C}]*'|\\'|"[^"$\x60\\!\p{C}]*"`;
export const COMMAND = `kubectl(?: (?:${PART})+)+`;

const VERBS = new Set(['shardwright', 'get', 'describe', 'logs', 'annotate', 'label', 'patch', 'edit', 'delete', 'taint']);
const OPTION = /^(-[nolcpA]|--(namespace|previous|overwrite|type|wait|tail|subresource|all|before|to|replace|snapshot|repository|yes|index|watch|dry-run)(=.*)?)$/;

/**
 * A command from a status, with the namespace and the context. Messages quote text of other people, so the result is undefined
 * unless it is one plain call of kubectl, whose options cannot send the user's login to another server.
 */
export function completed(text, namespace) {
    if (!new RegExp(`^${COMMAND}$`, 'u').test(text)) return undefined;
    const words = text.match(new RegExp(`(?:${PART})+`, 'gu')).map(word => word.replace(/['"]/g, ''));
    const verb = words[words[1] === '-n' ? 3 : 1];
    if (!VERBS.has(verb) || !words.every(word => !word.startsWith('-') || OPTION.test(word))) return undefined;
    const hasNamespace = words.some(word => /^(-n|-A|--namespace(=.*)?)$/.test(word));
    return `${text} ${joined([...(hasNamespace ? [] : ['-n', namespace]), ...OPTIONS])}`.trimEnd();
}

export const copyButton = (line, label) =>
    h('button', {type: 'button', 'data-copy': line, title: `Copy: ${line}`, 'aria-label': `Copy: ${line}`}, icon('copy'), label);

/** A command line with its button. A line breaks between its words if it can. */
export const command = line => h('span', {class: 'command'},
    h('code', {}, line.split(' ').map((word, i) => [i > 0 && ' ', h('span', {}, word)])), copyButton(line));

let timer;

addEventListener('click', async ({target}) => {
    const line = target.closest('[data-copy]')?.dataset.copy;
    if (!line) return;
    const note = document.getElementById('copied');
    clearTimeout(timer);
    try {
        await navigator.clipboard.writeText(line);
        note.replaceChildren('Copied: ', h('code', {}, line));
        timer = setTimeout(() => note.replaceChildren(), SHOWN_FOR);
    } catch {
        note.replaceChildren('The browser does not allow copying. Select the command: ', h('code', {}, line));
    }
});

addEventListener('hashchange', () => document.getElementById('copied').replaceChildren());
