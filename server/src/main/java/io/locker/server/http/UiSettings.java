package io.locker.server.http;

/**
 * The settings of the web page that a node serves under {@code /ui/}.
 *
 * @param mode what viewers can do
 * @param address the node's address for clients, which the page displays
 * @param keepsObserving whether the leader reads the locks while nobody views the page
 */
public record UiSettings(Mode mode, String address, boolean keepsObserving) {
    /** The level of access that the web page offers. */
    public enum Mode {
        /** The node does not serve the page. */
        OFF,
        /** The page is read-only. */
        READ,
        /** Users can also break locks, as far as the access rules allow. Without rules, the page is read-only. */
        BREAK
    }
}
