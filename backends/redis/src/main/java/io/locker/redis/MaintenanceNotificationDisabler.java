package io.locker.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;

/**
 * Keeps Lettuce 7 from asking the server for maintenance notifications, on which it would move a connection by itself.
 * Lettuce 6 does not ask, and lacks the class of this option.
 */
final class MaintenanceNotificationDisabler {
    private MaintenanceNotificationDisabler() {}

    static void disable(ClientOptions.Builder options) {
        try {
            Class.forName("io.lettuce.core.MaintNotificationsConfig", false, ClientOptions.class.getClassLoader());
        } catch (ClassNotFoundException lettuce6) {
            return;
        }
        options.maintNotificationsConfig(MaintNotificationsConfig.disabled());
    }
}
