package io.locker.testsupport.sim.world;

import java.util.List;

/**
 * A pseudorandom number generator that produces the same sequence for a seed on every machine and Java version.
 *
 * @see <a href="https://doi.org/10.1145/2714064.2660195">Steele, Lea and Flood, Fast splittable pseudorandom number
 *     generators, OOPSLA 2014</a>
 */
public final class SeededRandom {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;
    private static final long FIRST_MIX = 0xBF58476D1CE4E5B9L;
    private static final long SECOND_MIX = 0x94D049BB133111EBL;

    private long state;

    /**
     * Creates a generator with the given seed.
     *
     * @param seed the seed that determines the sequence
     */
    public SeededRandom(long seed) {
        state = seed;
    }

    /**
     * Mixes the bits of a number, so that similar inputs produce very different results.
     *
     * @param value the number
     * @return the mixed value
     */
    public static long mix(long value) {
        long first = (value ^ (value >>> 30)) * FIRST_MIX;
        long second = (first ^ (first >>> 27)) * SECOND_MIX;
        return second ^ (second >>> 31);
    }

    /**
     * Returns a new generator that is independent of this one.
     *
     * @return the new generator
     */
    public SeededRandom split() {
        return new SeededRandom(mix(next()));
    }

    /**
     * Returns 64 random bits.
     *
     * @return a random {@code long} value
     */
    public long next() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    /**
     * Returns a random number from zero (inclusive) to the bound (exclusive).
     *
     * @param bound the upper bound, which must be positive
     * @return a number that is at least 0 and less than the bound
     */
    public int below(int bound) {
        return (int) Long.remainderUnsigned(next(), bound);
    }

    /**
     * Returns a random number in the given inclusive range.
     *
     * @param least the lower bound
     * @param most the upper bound, not less than the lower bound
     * @return a number between the bounds, inclusive
     */
    public long between(long least, long most) {
        return least + Long.remainderUnsigned(next(), most - least + 1);
    }

    /**
     * Returns {@code true} with the given probability, in thousandths.
     *
     * @param permille the probability, in thousandths
     * @return true with that probability
     */
    public boolean chance(int permille) {
        return permille > 0 && below(1000) < permille;
    }

    /**
     * Returns a random element of a list.
     *
     * @param things the list, which must not be empty
     * @param <T> the type of the elements
     * @return the chosen element
     */
    public <T> T pick(List<T> things) {
        return things.get(below(things.size()));
    }
}
