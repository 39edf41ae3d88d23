package io.locker.zookeeper;

import java.util.Set;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * ZooKeeper's configuration, which copies its system properties only if there are any. To find their names, ZooKeeper
 * sets up the JDK's default TLS context, which is a large part of a client's start.
 */
final class QuickClientConfig extends ZKClientConfig {
    @Override
    protected void handleBackwardCompatibility() {
        if (concernZooKeeper(System.getProperties().stringPropertyNames())) {
            super.handleBackwardCompatibility();
        }
    }

    /** Returns whether ZooKeeper may copy one of these system properties. */
    static boolean concernZooKeeper(Set<String> names) {
        for (String name : names) {
            if (name.startsWith("zookeeper.") || name.equals(JUTE_MAXBUFFER) || name.equals(JGSS_NATIVE)) {
                return true;
            }
        }
        return false;
    }
}
