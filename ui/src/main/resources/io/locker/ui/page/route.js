// The part of the URL after "#", which names the view and its query, as in "#/locks?q=orders".

/** @typedef {{name: string, query: URLSearchParams}} Route */

/** @returns {Route} */
export function currentRoute() {
    const [, name = 'locks', query = ''] = /^#\/([a-z]+)(?:\?(.*))?$/.exec(location.hash) ?? [];
    return { name, query: new URLSearchParams(query) };
}

/**
 * Returns the link to a view. Empty parameters are left out.
 *
 * @param {string} name
 * @param {Record<string, string>} parameters
 */
export function href(name, parameters = {}) {
    const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== '')).toString();
    return `#/${name}${query && `?${query}`}`;
}

/**
 * Returns the link to the current view with some parameters changed.
 *
 * @param {Record<string, string>} changes
 */
export function hrefWith(changes) {
    const { name, query } = currentRoute();
    return href(name, { ...Object.fromEntries(query), ...changes });
}
