// Repeats a request while the tab is visible.

/**
 * Returns a function that starts polling at once, and discards the outcome of any earlier request.
 *
 * @template T
 * @param {() => Promise<T>} read
 * @param {(outcome: T) => number | null} show returns the milliseconds until the next request, or null to stop
 */
export function poller(read, show) {
    let latest = 0;
    let timer = 0;

    async function poll() {
        const mine = ++latest;
        clearTimeout(timer);
        const outcome = await read();
        const pause = mine === latest ? show(outcome) : null;
        if (pause !== null && !document.hidden) {
            timer = setTimeout(poll, pause);
        }
    }

    document.addEventListener('visibilitychange', () => (document.hidden ? clearTimeout(timer) : poll()));
    return poll;
}
