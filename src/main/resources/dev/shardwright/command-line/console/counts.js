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

/** The runs with the documents of these indices. The number is undefined until it is read, and if an index was not counted. */
export function withDocumentsOf(names, runs) {
    const selects = selection(names);
    const documents = ({indices, streams}) => {
        const numbers = Object.keys(indices).filter(index => selects(index, streams[index])).map(index => indices[index]);
        return numbers.includes(null) ? undefined : numbers.reduce((sum, one) => sum + one, 0);
    };
    return runs.map(run => ({...run, documents: known.get(run.uid) && documents(known.get(run.uid))}));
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
