// Commands for copying. The page never runs one.
import {h, icon} from './dom.js';

const SHOWN_FOR = 6_000;

/** The options with which the console was started, such as the context. A copied command must reach the same Kubernetes. */
export const OPTIONS = await fetch('options.json').then(answer => answer.json());

export const quote = word => (/^[\w@%+:,./-][\w@%+:,./=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

const joined = words => words.map(quote).join(' ');

/** A list of words as a command line, with the options of the console. What follows -- is no option. */
export function commandLine(words) {
    const end = words.includes('--') ? words.indexOf('--') : words.length;
    return joined(words.toSpliced(end, 0, ...OPTIONS));
}

/** The same for a command that is quoted already. */
export const withOptions = quoted => [quoted, ...OPTIONS.map(quote)].join(' ');

/** A command line of the kubectl plugin. The namespace can be empty. */
export const plugin = (namespace, ...words) => commandLine(['kubectl', 'shardwright', ...words, ...(namespace ? ['-n', namespace] : [])]);

/** The command that ends the suspension of a schedule, or the pause of another resource. */
export const release = ({spec, metadata: {namespace}}, name) => (spec.suspend
    ? commandLine(['kubectl', 'patch', name, '--type', 'merge', '-p', '{"spec":{"suspend":false}}', '-n', namespace])
    : plugin(namespace, 'resume', name));

export const copyButton = (line, label) =>
    h('button', {type: 'button', 'data-copy': line, title: `Copy: ${line}`, 'aria-label': `Copy: ${line}`}, icon('copy'), label);

/** A command line with its button. A line breaks between its words, or before the value of an option, if it can. */
export const command = line => h('span', {class: 'command'},
    h('code', {}, line.split(' ').map((word, i) => [i > 0 && ' ', word.split(/(?<=^'?--[\w-]+=)/).map(part => h('span', {}, part))])),
    copyButton(line));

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
