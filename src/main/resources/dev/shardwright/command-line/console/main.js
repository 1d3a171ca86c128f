// Shows the view in the address, and reads it again every few seconds.
import {OPTIONS} from './commands.js';
import {h, patch} from './dom.js';
import {nothingShown, readFailed, readSucceeded, showFreshness, viewOpened} from './freshness.js';
import {Failure, KINDS, NO_CONSOLE, NO_NAMESPACE, OTHER_CONSOLE, TOO_SLOW, cancelRequests, lacksNamespace, namespaces, operator, scope} from './kubernetes.js';
import {backups, clusters, contentAndUsers, history, kibanas, restores} from './lists.js';
import {place} from './parts.js';
import {details} from './resource.js';

const VIEWS = {'': clusters, backups, restores, content: contentAndUsers, kibanas, timeline: history};
const PAUSE = 5_000;

const [bar, main, filter, form] = ['top', 'main', 'filter', 'scope'].map(id => document.getElementById(id));
let timer, current, hasData;

const path = () => location.hash.replace(/^#\/?/, '').split('/');

/** The namespace of the resource, or else that of the lists. */
const shownNamespace = () => path()[1] ?? scope;

/** Reads whether the operator runs, and then the view, which depends on that. */
async function read() {
    const namespace = shownNamespace();
    try {
        const seen = await operator(namespace);
        return [await view(), seen];
    } catch (failure) {
        // The status 404 does not say what is missing.
        throw failure.status === 404 && namespace && await lacksNamespace(namespace) ? new Failure(NO_NAMESPACE, '') : failure;
    }
}

function view() {
    const [first, namespace, name] = path();
    if (name && KINDS[first]) return details(first, namespace, name);
    return Object.hasOwn(VIEWS, first) ? VIEWS[first]() : [h('h1', {}, 'There is no such page'), h('p', {}, h('a', {href: '#/'}, 'Clusters'))];
}

/** Nothing of the view before stays: not its content, its filter, its focus or its requests. */
function openView() {
    cancelRequests();
    hasData = false;
    filter.value = '';
    main.replaceChildren(h('p', {class: 'muted'}, 'Loading…'));
    scrollTo(0, 0);
    for (const link of document.querySelectorAll('nav a')) {
        link.ariaCurrent = link.getAttribute('href') === `#/${path()[0]}` ? 'page' : null;
    }
    viewOpened();
    refresh();
}

async function refresh() {
    clearTimeout(timer);
    const mine = current = {};
    const started = Date.now();
    try {
        const [content, seen] = await read();
        if (mine !== current) return;
        show(content);
        hasData = true;
        readSucceeded(started, seen);
    } catch (failure) {
        if (mine !== current) return;
        showFailure(failure);
    }
    if (!document.hidden) timer = setTimeout(refresh, PAUSE);
}

/** Without a connection, the last state stays. */
function showFailure(failure) {
    const lasting = [401, 403, 404, NO_NAMESPACE].includes(failure.status);
    if (hasData && !lasting) return readFailed(explain(failure));
    show([h('h1', {}, lasting ? 'This cannot be shown' : 'No connection'), h('p', {class: 'notice'}, explain(failure)), h('p', {class: 'muted'}, failure.message)]);
    hasData = false;
    nothingShown();
}

function show(content) {
    const fresh = h('main', {id: 'main', tabindex: -1}, content);
    document.title = `${fresh.querySelector('h1').textContent} - Shardwright`;
    select(fresh);
    patch(main, fresh);
    patch(document.getElementById('namespaces'), h('datalist', {id: 'namespaces'}, [...namespaces].sort().map(value => h('option', {value}))));
}

/** Hides rows without the text of the filter. */
function select(part) {
    const wanted = filter.value.trim().toLowerCase();
    for (const row of part.querySelectorAll('[data-row]')) row.hidden = !row.textContent.toLowerCase().includes(wanted);
    for (const note of part.querySelectorAll('.unmatched')) note.hidden = Boolean(note.previousSibling.querySelector('[data-row]:not([hidden])'));
}

function explain({status}) {
    switch (status) {
        case NO_CONSOLE: return 'The console does not answer. If you have ended it, run kubectl shardwright console again.';
        case OTHER_CONSOLE: return 'The console of this page has ended. Open the link that the new one has printed.';
        case TOO_SLOW: return 'Kubernetes does not answer. Check your network.';
        case NO_NAMESPACE: return `There is no namespace ${shownNamespace()}. Enter another one at the top.`;
        case 401: return 'Your login to Kubernetes has expired. Log in again, then run kubectl shardwright console again.';
        case 403: return `You have no permission to read this ${place(path()[1])}. `
            + (path()[1] || scope ? 'Ask an administrator of the namespace, or enter another one at the top.' : 'Enter a namespace at the top.');
        case 404: return path().length > 1 ? 'This resource does not exist. It may have been deleted.' : 'Shardwright is not installed in this Kubernetes cluster, or one of its CRDs is missing.';
        case undefined: return 'This page has an error. Please report it.';
        default: return 'The API server of Kubernetes does not answer as expected.';
    }
}

document.getElementById('context').append(OPTIONS.filter(option => !option.startsWith('--kubeconfig=')).map(option => option.slice(2).replace('=', ' ')).join(', '));
// The bar at the top must not cover the element that gets the focus.
new ResizeObserver(() => document.documentElement.style.setProperty('scroll-padding-top', `${bar.offsetHeight + 8}px`)).observe(bar);
// The address names the view, so this link must not change it.
document.querySelector('.skip').addEventListener('click', event => {
    event.preventDefault();
    main.focus();
});
form.namespace.value = scope;
// A list stays. The page of a resource belongs to its own namespace, so the clusters replace it.
form.addEventListener('submit', event => {
    event.preventDefault();
    location.assign(`?${new URLSearchParams(new FormData(form))}#/${path().length === 1 ? path()[0] : ''}`);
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
addEventListener('hashchange', () => {
    openView();
    main.focus({preventScroll: true});
});
document.addEventListener('visibilitychange', () => {
    if (document.hidden) return clearTimeout(timer);
    showFreshness();
    refresh();
});
openView();
