package io.locker.internal.provider;

import io.locker.spi.BackendUri;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;

/**
 * The address parameter {@code multiLocks} of the backends that can grant several locks in one step. It only changes
 * the capabilities that a backend declares; the client chooses by those how it takes a multi-lock.
 */
public enum MultiLockSetting {
    /** The parameter is absent, so the client takes a multi-lock in one step if the backend can grant that. */
    DEFAULT,
    /** The client takes the locks of a multi-lock one by one, in the order of their names. */
    ORDERED;

    /** The name of the parameter. */
    public static final String PARAMETER = "multiLocks";

    /**
     * Reads the parameter of an address.
     *
     * @throws IllegalArgumentException if its value is not {@code ordered}
     */
    public static MultiLockSetting of(BackendUri uri) {
        String value = uri.parameters().get(PARAMETER);
        if (value == null) {
            return DEFAULT;
        }
        if (!value.equals("ordered")) {
            throw new IllegalArgumentException("The parameter multiLocks accepts only the value ordered; omit it to"
                    + " keep the backend's default. multiLocks=" + value);
        }
        return ORDERED;
    }

    /** Returns the capabilities that a backend declares with this setting. */
    public Capabilities applyTo(Capabilities capabilities) {
        return this == ORDERED ? capabilities.without(Capability.ATOMIC_MULTI) : capabilities;
    }
}
