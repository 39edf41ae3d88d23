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

    /**
     * Returns the first seed of a simulation. The full tier derives it from the commit.
     *
     * @return the value of {@code -Dlocker.sim.first}, or 0
     */
    public static long firstSeed() {
        return Long.getLong("locker.sim.first", 0);
    }
}
