// Says when the page was read, and turns it grey while what it shows may no longer be true.
import {command, plugin} from './commands.js';
import {h, patch} from './dom.js';
import {scope} from './kubernetes.js';
import {clock, span} from './text.js';

/** Long enough for the pause and for two slow reads. */
const TOO_OLD = 15_000;

/**
 * `since` is when the last successful read of this view began, or else when the view was opened. `operator` is what that read
 * has found, and `problem` why a later one has failed.
 */
let known = {};

export const viewOpened = () => update({since: Date.now()});

export const readSucceeded = (since, operator) => update({since, operator});

export const readFailed = problem => update({...known, problem});

/** The page shows an error in place of data. */
export const nothingShown = () => update({});

function update(fresh) {
    known = fresh;
    showFreshness();
}

function notice({since, operator, problem}) {
    if (problem || Date.now() - since > TOO_OLD) {
        return [problem ?? 'Kubernetes does not answer, or only slowly.', operator && ` You see the state of ${clock(since)}.`];
    }
    return operator?.downFor && [`The operator has not run for ${operator.downFor}, so all of this can be outdated. `, command(plugin(scope, 'version'))];
}

export function showFreshness() {
    const {since, operator} = known;
    const warning = notice(known);
    patch(document.getElementById('read'), h('span', {id: 'read'},
        operator && `Read ${span(Math.max(Date.now() - since, 0))} ago`,
        operator?.isHidden && '. The operator is not checked, because you may not read its Lease'));
    patch(document.getElementById('connection'), h('p', {id: 'connection', role: 'status'}, warning));
    document.body.classList.toggle('outdated', Boolean(warning));
}

setInterval(showFreshness, 1_000);
