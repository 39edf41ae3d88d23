package io.locker.spring.method;

import java.util.Map;

/** What is certain about a local variable, or about a slot of the operand stack, in the code of a bean. */
sealed interface Operand {
    /** The operands that have no parts. */
    enum Plain implements Operand {
        /** The bean itself, and not its proxy. */
        THIS,

        /** The object whose constructor is being read. */
        UNDER_CONSTRUCTION,

        /** Anything else, and whatever depends on the path through the code. */
        UNKNOWN
    }

    /**
     * An instance of an inner class, or a lambda of Kotlin, that has captured the bean.
     *
     * @param type the internal name of its class
     * @param fields the final fields that lead to the bean
     */
    record Closure(String type, Map<String, Operand> fields) implements Operand {
        int depth() {
            return 1
                    + fields.values().stream()
                            .mapToInt(field -> field instanceof Closure inner ? inner.depth() : 0)
                            .max()
                            .orElse(0);
        }
    }

    default boolean isKnown() {
        return this != Plain.UNKNOWN;
    }
}
