// Elements from data. A string always becomes a text node, never markup: names and messages come from other people.
export const h = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) => fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

function fill(element, attributes = {}, children) {
    for (const [name, value] of Object.entries(attributes)) {
        if (value !== undefined && value !== false) element.setAttribute(name, value === true ? '' : value);
    }
    element.append(...children.flat(Infinity).filter(child => child !== undefined && child !== null && child !== false));
    return element;
}

export const icon = name => svg('svg', {class: `icon ${name}`, 'aria-hidden': 'true'}, svg('use', {href: `#${name}`}));

/** What Enter does on this element. */
const targetOf = element => element.getAttribute('href') ?? element.getAttribute('data-copy');

/**
 * Makes a node equal to a new one, and changes only what differs: selection, scroll position and opened details stay.
 * The focus stays with its link or command, also in another row. If that is gone, it must not be on a different one.
 */
export function patch(old, fresh) {
    const focused = old.contains(document.activeElement) ? document.activeElement : undefined;
    const target = focused && targetOf(focused);
    patchNode(old, fresh);
    if (!target || (focused.isConnected && targetOf(focused) === target)) return;
    focused.blur();
    [...old.querySelectorAll('a, button')].find(element => targetOf(element) === target)?.focus({preventScroll: true});
}

function patchNode(old, fresh) {
    if (old.nodeName !== fresh.nodeName) return old.replaceWith(fresh);
    if (old.nodeType === Node.TEXT_NODE) {
        if (old.data !== fresh.data) old.data = fresh.data;
        return;
    }
    for (const name of old.getAttributeNames()) {
        if (!fresh.hasAttribute(name) && name !== 'open') old.removeAttribute(name);
    }
    for (const name of fresh.getAttributeNames()) {
        if (old.getAttribute(name) !== fresh.getAttribute(name)) old.setAttribute(name, fresh.getAttribute(name));
    }
    const before = [...old.childNodes];
    const after = [...fresh.childNodes];
    after.forEach((child, i) => (before[i] ? patchNode(before[i], child) : old.append(child)));
    before.slice(after.length).forEach(child => child.remove());
}
