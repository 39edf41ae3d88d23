package io.locker.jdbc.choice;

import io.locker.spi.BackendUri;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The two forms in which a database can keep locks. The locks of one exclude none of the other. */
public enum StoreKind {
    /** The tables and routines that Locker has for PostgreSQL and for MySQL. */
    NATIVE,
    /** The single table that works on any database. */
    PORTABLE;

    /** The parameter that selects the portable store. */
    public static final String PARAMETER = "store";

    /**
     * Returns whether a parameter selects the portable store.
     *
     * @param value the parameter's value; null if it is not set
     * @throws IllegalArgumentException if the value is anything but {@code portable}
     */
    public static boolean selectsPortable(String parameter, @Nullable String value) {
        if (value != null && !value.equalsIgnoreCase("portable")) {
            throw new IllegalArgumentException(
                    "The only store that can be selected is portable; correct or remove the parameter. " + parameter
                            + "=" + value);
        }
        return value != null;
    }

    /** Returns whether the address of a native store selects the portable one, and has no parameter that it lacks. */
    public static boolean selectsPortable(BackendUri address) {
        boolean portable = selectsPortable(PARAMETER, address.parameters().get(PARAMETER));
        if (portable && Stream.of("listen", "lookAgain").anyMatch(address.parameters()::containsKey)) {
            throw new IllegalArgumentException(
                    "The parameters listen and lookAgain do not apply to the portable store; remove them. address="
                            + address);
        }
        return portable;
    }
}
