// Numbers, times and reasons as people read them.
import {h} from './dom.js';

const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/** NodesUnschedulable becomes "Nodes unschedulable", and OOMKilled "OOM killed". */
export function words(reason) {
    const parts = String(reason).replace(/([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z])/g, '$1$3 $2$4').split(' ');
    return parts.map((part, i) => (i && !/^[A-Z]{2,}$/.test(part) ? part.toLowerCase() : part)).join(' ');
}

/** A regular expression that matches this text. */
export const literal = text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

export const number = value => value?.toLocaleString('en');

/** "1 drill" or "2,000 drills". */
export const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? '' : 's'}`;

export function bytes(value) {
    if (value === undefined) return undefined;
    const unit = Math.min(Math.floor(Math.log2(Math.max(value, 1)) / 10), 5);
    return `${(value / 1024 ** unit).toLocaleString('en', {maximumSignificantDigits: 3})} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'][unit]}`;
}

export function span(milliseconds) {
    const count = (length, name) => `${Math.floor(milliseconds / length)} ${name}`;
    if (milliseconds < MINUTE) return count(1000, 's');
    if (milliseconds < 2 * HOUR) return count(MINUTE, 'min');
    return milliseconds < 2 * DAY ? count(HOUR, 'h') : count(DAY, 'days');
}

export const date = time => new Date(time).toLocaleDateString('en', {day: 'numeric', month: 'short', year: 'numeric'});
export const clock = time => new Date(time).toLocaleTimeString('en', {hour: '2-digit', minute: '2-digit', hourCycle: 'h23'});

const exact = (time, text) => h('time', {datetime: time, title: `${date(time)}, ${clock(time)}`}, text);

/** "5 min": the time that has passed. */
export const age = time => exact(time, span(Math.max(Date.now() - Date.parse(time), 0)));

/** "5 min ago" or "in 3 days". The exact time is in the tooltip. */
export function ago(time) {
    if (!time) return undefined;
    const away = Date.parse(time) - Date.now();
    return exact(time, away > 0 ? `in ${span(away)}` : `${span(-away)} ago`);
}
