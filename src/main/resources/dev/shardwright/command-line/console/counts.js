// The documents of some indices in each snapshot. They are read from the counts that the operator has stored.
import {counts} from './kubernetes.js';
import {literal} from './text.js';

const AT_ONCE = 4;

/** By the UID of a Snapshot; undefined if it has none. The counts of a finished Snapshot never change. */
const known = new Map();
let isReading = false;

/** The names and patterns in the text of a user. An exclusion needs a name before it. */
export function indexNames(text) {
    const names = text.split(/[\s,]+/).filter(Boolean);
    const first = names.findIndex(name => !name.startsWith('-'));
    return first < 0 ? [] : names.slice(first);
}

/** The last entry that matches decides. A wildcard at the start matches no name with a dot at its start. */
function selection(names) {
    const entries = names.map(name => {
        const pattern = name.replace(/^-/, '').split(/\*+/).map(literal).join('.*');
        return {excludes: name.startsWith('-'), pattern: new RegExp(`^${name.startsWith('*') ? '(?!\\.)' : ''}${pattern}$`)};
    });
    return (...itsNames) => entries.findLast(({pattern}) => itsNames.some(name => name && pattern.test(name)))?.excludes === false;
}

/**
 * The runs with what they have of these indices. `documents` are those of the counted ones; undefined if there are none.
 * Once the counts are read, `uncounted` has the other indices, `absent` the names that a restore would not find, and
 * `hasStream` says whether an index belongs to a data stream.
 */
export function withDocumentsOf(names, runs) {
    const selects = selection(names);
    const wanted = names.filter(name => !name.startsWith('-'));
    const contents = ({indices, streams}) => {
        const selected = Object.keys(indices).filter(index => selects(index, streams[index]));
        const numbers = selected.map(index => indices[index]).filter(count => count !== null);
        const isAbsent = name => !name.includes('*') && !Object.hasOwn(indices, name) && !Object.values(streams).includes(name);
        return {
            documents: numbers.length ? numbers.reduce((sum, one) => sum + one) : undefined,
            uncounted: selected.filter(index => indices[index] === null),
            absent: selected.length ? wanted.filter(isAbsent) : wanted,
            hasStream: selected.some(index => Object.hasOwn(streams, index)),
        };
    };
    return runs.map(run => ({...run, documents: undefined, ...(known.get(run.uid) && contents(known.get(run.uid)))}));
}

export const unread = runs => runs.filter(run => run.isStored && run.countsConfigMap && !known.has(run.uid));

/** Reads the counts of the runs that `wanted` returns, the newest first, until it returns none that is unread. */
export async function readCounts(namespace, wanted, onProgress) {
    if (isReading) return;
    isReading = true;
    try {
        for (let next; (next = unread(wanted()).slice(-AT_ONCE)).length > 0;) {
            await Promise.all(next.map(async run => {
                const found = await counts(namespace, run.countsConfigMap);
                known.set(run.uid, found?.snapshot === run.snapshot ? found : undefined);
            }));
            onProgress();
        }
    } finally {
        isReading = false;
    }
}
