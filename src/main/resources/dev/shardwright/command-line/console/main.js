// Shows the view in the address, and reads it again every few seconds.
import {connection as target} from './commands.js';
import {h, patch} from './dom.js';
import {KINDS, namespaces, scope} from './kubernetes.js';
import {backups, clusters, contentAndUsers, history, kibanas, restores} from './lists.js';
import {place} from './parts.js';
import {details} from './resource.js';
import {clock} from './text.js';

const VIEWS = {'': clusters, backups, restores, content: contentAndUsers, kibanas, timeline: history};
const SHORTEST_PAUSE = 5_000;
const LONGEST_PAUSE = 60_000;
/** The page spends about a twentieth of the time on reading, so a large fleet is read less often. */
const PAUSE_FACTOR = 20;

const [connection, filter, form] = ['connection', 'filter', 'scope'].map(id => document.getElementById(id));
let timer, current, shown, readAt;

const path = () => location.hash.replace(/^#\/?/, '').split('/').map(decodeURIComponent);

function view() {
    const [first, namespace, name] = path();
    if (name && KINDS[first]) return details(first, namespace, name);
    return Object.hasOwn(VIEWS, first) ? VIEWS[first]() : [h('h1', {}, 'There is no such page'), h('p', {}, h('a', {href: '#/'}, 'Clusters'))];
}

async function refresh() {
    clearTimeout(timer);
    const started = performance.now();
    const mine = current = {};
    const address = location.hash;
    let content, problem = '';
    try {
        content = await view();
        readAt = Date.now();
    } catch (failure) {
        const lasting = [401, 403, 404].includes(failure.status);
        if (!lasting && shown === address) {
            problem = `${explain(failure)} You see the state of ${clock(readAt)}.`;
        } else {
            content = [h('h1', {}, lasting ? 'This cannot be shown' : 'No connection'), h('p', {class: 'notice'}, explain(failure)), h('p', {class: 'muted'}, failure.message)];
        }
    }
    if (mine !== current) return;
    patch(connection, h('p', {id: 'connection', role: 'status'}, problem));
    if (content) show(content, address);
    if (!document.hidden) timer = setTimeout(refresh, Math.min(Math.max(SHORTEST_PAUSE, PAUSE_FACTOR * (performance.now() - started)), LONGEST_PAUSE));
}

function show(content, address) {
    const main = h('main', {id: 'main', tabindex: -1}, content);
    const heading = main.querySelector('h1').textContent;
    select(main);
    patch(document.getElementById('main'), main);
    const [first] = path();
    document.title = `${heading} - Shardwright`;
    for (const link of document.querySelectorAll('nav a')) {
        const isCurrent = link.getAttribute('href') === `#/${first}`;
        if (isCurrent) link.setAttribute('aria-current', 'page');
        else link.removeAttribute('aria-current');
        if (isCurrent && shown !== address) link.scrollIntoView({inline: 'center', block: 'nearest'});
    }
    patch(document.getElementById('namespaces'), h('datalist', {id: 'namespaces'}, [...namespaces].sort().map(value => h('option', {value}))));
    if (shown !== undefined && shown !== address) scrollTo(0, 0);
    shown = address;
}

/** Hides rows without the text of the filter. */
function select(main) {
    const wanted = filter.value.trim().toLowerCase();
    for (const row of main.querySelectorAll('[data-row]')) row.hidden = !row.textContent.toLowerCase().includes(wanted);
}

function explain({status}) {
    switch (status) {
        case 0: return 'kubectl does not answer. If you have ended it, run kubectl shardwright console again.';
        case 401: return 'Your login to Kubernetes has expired. Log in again, then run kubectl shardwright console again.';
        case 403: return `You have no permission to read this ${place(path()[1])}. `
            + (path()[1] || scope ? 'Ask an administrator of the namespace, or enter another one at the top.' : 'Enter a namespace at the top.');
        case 404: return path().length > 1 ? 'This resource does not exist. It may have been deleted.' : 'Shardwright is not installed in this Kubernetes cluster.';
        case undefined: return 'This page has an error. Please report it.';
        default: return 'The API server of Kubernetes does not answer as expected.';
    }
}

document.getElementById('context').append(target.get('context') ?? '');
form.namespace.value = scope;
form.addEventListener('submit', () => {
    if (path().length === 1) form.action = location.hash;
    form.namespace.disabled = !form.namespace.value;
});
filter.addEventListener('input', () => select(document));
addEventListener('keydown', event => {
    if (event.key === '/' && !event.target.matches('input')) {
        event.preventDefault();
        filter.focus();
    }
    if (event.key === 'Escape' && event.target === filter) {
        filter.value = '';
        select(document);
        filter.blur();
    }
});
addEventListener('hashchange', () => (location.hash === '#main' ? undefined : refresh()));
document.addEventListener('visibilitychange', () => (document.hidden ? clearTimeout(timer) : refresh()));
refresh();
