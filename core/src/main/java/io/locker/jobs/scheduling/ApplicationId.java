package io.locker.jobs.scheduling;

import io.locker.internal.text.Texts;

/**
 * What tells the instances of one application from those of another. Its text is the purpose of a hold: {@code NAME
 * class=CLASS}.
 *
 * @param name the application's name; empty if it has none
 * @param mainClass the class that stands for the application if it has no name; empty if unknown
 */
public record ApplicationId(String name, String mainClass) {
    private static final String SEPARATOR = " class=";

    /** Two parts of this length fit into a purpose. */
    private static final int MAX_PART_LENGTH = 95;

    /** Makes both parts fit into a purpose. */
    public ApplicationId {
        name = fit(name);
        mainClass = fit(mainClass);
    }

    private static String fit(String part) {
        return Texts.truncate(part.replaceAll("[\\p{Cc}\\p{Cs}]", " ").strip(), MAX_PART_LENGTH)
                .strip();
    }

    static boolean isStatedIn(String purpose) {
        return purpose.contains(SEPARATOR);
    }

    static ApplicationId parse(String purpose) {
        int at = purpose.lastIndexOf(SEPARATOR);
        return at < 0
                ? new ApplicationId(purpose, "")
                : new ApplicationId(purpose.substring(0, at), purpose.substring(at + SEPARATOR.length()));
    }

    String toPurpose() {
        return name + SEPARATOR + mainClass;
    }

    /** Returns the value of {@code locker.application} with which another application counts as this one. */
    String label() {
        return name.isEmpty() ? mainClass : name;
    }

    /** Names decide if both have one. Otherwise classes do, so that a deploy may add a name. */
    boolean differsFrom(ApplicationId other) {
        if (label().equals(other.label())) {
            return false;
        }
        if (!name.isEmpty() && !other.name.isEmpty()) {
            return true;
        }
        return !mainClass.isEmpty() && !other.mainClass.isEmpty() && !mainClass.equals(other.mainClass);
    }
}
