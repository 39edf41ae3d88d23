package io.locker.dynamodb;

import java.util.Properties;

/** System properties that last for one isolated test. */
final class TemporaryProperties implements AutoCloseable {
    private final Properties before = (Properties) System.getProperties().clone();

    void set(String name, Object value) {
        System.setProperty(name, value.toString());
    }

    @Override
    public void close() {
        System.setProperties(before);
    }
}
