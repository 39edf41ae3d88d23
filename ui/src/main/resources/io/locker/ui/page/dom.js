// Builds elements, and updates the document in place. Strings become text nodes; nothing here parses markup.

/** @typedef {Node | string | number | false | null | undefined} Leaf */
/** @typedef {Leaf | Leaf[] | Leaf[][]} Child */
/** @typedef {Record<string, string | number | boolean | null | undefined>} Attributes */

/**
 * Creates an HTML element. An attribute that is false, null or undefined is left out, and so is such a child.
 * `data-key` identifies an element among its siblings, see {@link patch}.
 *
 * @param {string} selector the tag, followed by any classes, as in `td.number`
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
export function h(selector, attributes = {}, ...children) {
    return create('http://www.w3.org/1999/xhtml', selector, attributes, children);
}

/**
 * Creates an SVG element, like {@link h}.
 *
 * @param {string} selector
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
export function svg(selector, attributes = {}, ...children) {
    return create('http://www.w3.org/2000/svg', selector, attributes, children);
}

/**
 * @param {string} namespace
 * @param {string} selector
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
function create(namespace, selector, attributes, children) {
    const [tag = '', ...classes] = selector.split('.');
    const element = document.createElementNS(namespace, tag);
    for (const [name, value] of Object.entries(attributes)) {
        if (isPresent(value)) {
            element.setAttribute(name, value === true ? '' : String(value));
        }
    }
    element.classList.add(...classes);
    element.append(...toNodes(children));
    return element;
}

/** @param {unknown} value */
function isPresent(value) {
    return value !== false && value !== null && value !== undefined;
}

/** @param {Child[]} children */
function toNodes(children) {
    return children.flat(2).filter(isPresent)
        .map(child => (child instanceof Node ? child : document.createTextNode(String(child))));
}

/**
 * Returns an element of index.html.
 *
 * @template {HTMLElement} T
 * @param {string} id
 * @param {new () => T} type
 * @returns {T}
 */
export function byId(id, type) {
    const element = document.getElementById(id);
    if (!(element instanceof type)) {
        throw new Error(`The page lacks an element. id=${id}`);
    }
    return element;
}

/**
 * Makes the content of an element equal to the given nodes. Existing nodes are reused, so that focus, selection and
 * scroll positions survive.
 *
 * @param {Element} parent
 * @param {Child[]} children
 */
export function patch(parent, ...children) {
    /** @type {Map<string, ChildNode[]>} */
    const unused = new Map();
    for (const node of parent.childNodes) {
        unused.set(identity(node), [...(unused.get(identity(node)) ?? []), node]);
    }
    const nodes = toNodes(children).map(wanted => {
        const existing = unused.get(identity(wanted))?.shift();
        return existing ? update(existing, wanted) : wanted;
    });
    [...unused.values()].flat().forEach(node => node.remove());
    arrange(parent, nodes);
}

/** @param {Node} node */
function identity(node) {
    return node instanceof Element ? `${node.nodeName} ${node.getAttribute('data-key') ?? ''}` : node.nodeName;
}

/**
 * @param {Node} existing
 * @param {Node} wanted
 */
function update(existing, wanted) {
    if (existing.isEqualNode(wanted)) {
        return existing;
    }
    if (existing instanceof Element && wanted instanceof Element) {
        existing.getAttributeNames().filter(name => !wanted.hasAttribute(name))
            .forEach(name => existing.removeAttribute(name));
        for (const { name, value } of wanted.attributes) {
            if (existing.getAttribute(name) !== value) {
                existing.setAttribute(name, value);
            }
        }
        patch(existing, [...wanted.childNodes]);
    } else {
        existing.nodeValue = wanted.nodeValue;
    }
    return existing;
}

/**
 * Puts the nodes in order. A moved node loses focus and selection, so the others move around the one that has them.
 *
 * @param {Element} parent
 * @param {Node[]} nodes
 */
function arrange(parent, nodes) {
    const inUse = [document.activeElement, document.getSelection()?.anchorNode ?? null];
    const pinned = inUse.map(inner => nodes.find(node => node.contains(inner))).find(Boolean);
    let next = parent.firstChild;
    for (const node of nodes) {
        if (node === next || node === pinned) {
            next = node.nextSibling;
        } else {
            parent.insertBefore(node, next);
        }
    }
}
