package io.locker.testsupport;

/** Chooses how often a test repeats its work, such as the number of seeds, by the kind of build. */
public final class Repetitions {

    private Repetitions() {}

    /**
     * Returns the number for this build.
     *
     * @param plain the number without a profile
     * @param ci the number with {@code -Pci}
     * @param full the number with {@code -Pfull}
     * @return one of the three
     */
    public static int of(int plain, int ci, int full) {
        if (Boolean.getBoolean("test.full")) {
            return full;
        }
        return Boolean.getBoolean("test.ci") ? ci : plain;
    }
}
