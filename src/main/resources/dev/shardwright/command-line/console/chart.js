// Snapshots and drills as a picture over time. Positions are percentages, so that text and marks keep their size on each screen.
import {h, svg} from './dom.js';
import {hasProblem} from './runs.js';
import {DAY, HOUR, clock} from './text.js';

/** Heights in pixels: the bars end at BASE, and below them are the rows of marks and the axis. */
const TOP = 18;
const BASE = 132;
const FAILURES = BASE + 18;
const DRILLS = FAILURES + 24;
const AXIS = DRILLS + 30;
const MARK = 14;

const COMPACT = new Intl.NumberFormat('en', {notation: 'compact', maximumFractionDigits: 1});

/** The times at the left and the right edge. */
export function extent(runs, length) {
    const end = Math.max(Date.now(), runs.at(-1)?.time ?? 0);
    const shown = length ?? Math.max(end - runs[0].time, HOUR);
    return [end - shown * 1.02, end + shown * 0.02];
}

const isCounted = run => run.isStored && run.documents !== undefined;

/** The documents at the top of the picture, and the position of a number of documents. */
function scale(runs) {
    const most = roundUp(Math.max(2, ...runs.filter(isCounted).map(run => run.documents)));
    return {most, y: documents => Number((BASE - Math.max((BASE - TOP) * documents / most, 2)).toFixed(1))};
}

/** The run that a click means: the nearest one in that row. Among bars that overlap, their height decides. */
export function runAt(runs, [start, end], picture, {clientX, clientY}) {
    const {left, top, width} = picture.getBoundingClientRect();
    const {y} = scale(runs);
    const height = clientY - top;
    const row = runs.filter(run => (height > (FAILURES + DRILLS) / 2 ? run.isDrill : !run.isDrill && (height <= BASE || hasProblem(run))));
    const distance = run => Math.abs(left + width * (run.time - start) / (end - start) - clientX) + Math.abs(y(run.documents ?? 0) - height) / 20;
    return (row.length ? row : runs).reduce((best, run) => (distance(run) < distance(best) ? run : best));
}

/** `attributes` are those of the part that has the runs. */
export function chart(runs, [start, end], chosen, attributes) {
    const width = Math.min(innerWidth, 1320) - 130; // About the width of the picture. It only decides how many marks fit.
    const x = time => Number((100 * (time - start) / (end - start)).toFixed(3));
    const snapshots = runs.filter(run => !run.isDrill);
    const counted = snapshots.filter(isCounted);
    const {most, y} = scale(runs);
    const isSparse = counted.length < width / 12;
    const rule = (height, name) => svg('line', {class: name, x1: 0, x2: '100%', y1: height, y2: height});
    const label = (height, text) => svg('text', {x: '100%', y: height + 4, 'text-anchor': 'end'}, text);
    const marks = (all, height) => spaced(all, (end - start) * MARK / width).map(run => svg('use', {
        class: `icon ${run.tone}`, href: `#${run.tone}`, x: `${x(run.time)}%`, y: height - MARK / 2, width: MARK, height: MARK, transform: `translate(${-MARK / 2})`}));
    // Bars overlap if there are many. The line through their ends still shows a single run with fewer documents.
    const lines = [...Map.groupBy(counted.filter(run => run.schedule), run => run.schedule).values()]
        .map(all => `M${all.map(run => `${x(run.time)} ${y(run.documents)}`).join('L')}`);
    const hasRoom = (run, i) => [counted[i - 1], counted[i + 1]].every(other => !other || Math.abs(x(other.time) - x(run.time)) * width / 100 > 40);
    const dot = (run, name, r) => svg('circle', {class: name, cx: `${x(run.time)}%`, cy: y(run.documents), r});

    return h('div', {class: 'chart'},
        svg('svg', {height: AXIS + 6, 'aria-hidden': 'true'},
            counted.length > 0 && [most, most / 2, 0].map(documents => label(y(documents), COMPACT.format(documents))),
            label(FAILURES, 'Failures'),
            label(DRILLS, 'Drills')),
        h('div', attributes, svg('svg', {height: AXIS + 6, 'aria-hidden': 'true'},
            [TOP, y(most / 2)].map(height => rule(height, 'grid')),
            [FAILURES, DRILLS].map(height => rule(height, 'lane')),
            ticks(start, end, width / 70).filter(({time}) => x(time) * width / 100 > 20 && (100 - x(time)) * width / 100 > 55).map(({time, text}) => [
                svg('line', {class: 'grid', x1: `${x(time)}%`, x2: `${x(time)}%`, y1: TOP, y2: BASE}),
                svg('text', {x: `${x(time)}%`, y: AXIS, 'text-anchor': 'middle'}, text),
            ]),
            svg('text', {x: '100%', y: AXIS, 'text-anchor': 'end'}, 'now'),
            svg('svg', {viewBox: `0 0 100 ${BASE}`, preserveAspectRatio: 'none', width: '100%', height: BASE},
                svg('path', {class: 'bars', 'stroke-width': Math.min(Math.max(0.6 * width / counted.length, 2), 10).toFixed(1),
                    d: counted.map(run => `M${x(run.time)} ${BASE}V${y(run.documents)}`).join('')}),
                svg('path', {class: 'ends', d: lines.join('')})),
            rule(BASE, 'base'),
            chosen && svg('line', {class: 'cursor', x1: `${x(chosen.time)}%`, x2: `${x(chosen.time)}%`, y1: counted.includes(chosen) ? y(chosen.documents) : TOP, y2: DRILLS + 12}),
            counted.filter(run => isSparse || !run.schedule).map(run => dot(run, 'dot', 3)),
            counted.includes(chosen) && dot(chosen, 'dot chosen', 5),
            counted.filter(hasRoom).map(run => svg('text', {class: 'count', x: `${x(run.time)}%`, y: y(run.documents) - 9, 'text-anchor': 'middle'},
                COMPACT.format(run.documents), run.uncounted?.length > 0 && '+')),
            // A snapshot that runs, has no count, or lacks the index, is no bar of height zero, and no success either.
            marks(snapshots.filter(run => !isCounted(run) && !hasProblem(run)).map(run => (run.isStored ? {...run, tone: 'unknown'} : run)), BASE - MARK),
            marks(snapshots.filter(hasProblem), FAILURES),
            marks(runs.filter(run => run.isDrill), DRILLS))));
}

/** The next number whose half is round too. */
function roundUp(value) {
    const unit = 10 ** Math.floor(Math.log10(value));
    return [1, 1.2, 1.6, 2, 2.4, 3, 4, 5, 6, 8, 10].map(factor => Math.round(factor * unit)).find(round => round >= value && round % 2 === 0);
}

/** As many marks as fit side by side. Failures are placed first, then the newest runs. */
function spaced(runs, distance) {
    const weight = ({tone}) => ['warn', 'bad'].indexOf(tone);
    const kept = [];
    for (const run of runs.toSorted((a, b) => weight(b) - weight(a) || b.time - a.time)) {
        if (kept.every(other => Math.abs(other.time - run.time) >= distance)) kept.push(run);
    }
    return kept;
}

/** At most this many round local times, with their labels. */
function ticks(start, end, most) {
    const least = (end - start) / most;
    const day = time => time.toLocaleDateString('en', {month: 'short', day: 'numeric'});
    const time = new Date(start);
    time.setHours(0, 0, 0, 0);
    let next, text;
    if (least <= 12 * HOUR) {
        const minutes = [5, 15, 30, 60, 120, 180, 360, 720].find(count => count * 60_000 >= least);
        next = () => time.setMinutes(time.getMinutes() + minutes);
        text = () => (clock(time) === '00:00' ? day(time) : clock(time));
    } else if (least <= 21 * DAY) {
        next = () => time.setDate(time.getDate() + Math.ceil(least / DAY));
        text = () => day(time);
    } else {
        const months = [1, 2, 3, 6].find(count => count * 31 * DAY >= least) ?? 12 * Math.ceil(least / (366 * DAY));
        time.setMonth(0, 1);
        next = () => time.setMonth(time.getMonth() + months);
        text = () => time.toLocaleDateString('en', time.getMonth() ? {month: 'short'} : {year: 'numeric'});
    }
    const all = [];
    for (; time <= end; next()) all.push({time: time.getTime(), text: text()});
    return all;
}
