package io.locker.testsupport.sim.world;

/**
 * The network between one process and its backend. Each message has its own delay, so messages can overtake each other.
 * A message may also be lost, or arrive long after the receiver has stopped waiting for it.
 */
public final class NetworkLink {
    /**
     * The delays and fault rates of a network. Times are in nanoseconds.
     *
     * @param least the minimum delay of a message
     * @param most the maximum delay of a message that is not late
     * @param lost the probability that a message is lost, in thousandths
     * @param late the probability that a message is late, in thousandths
     * @param latest the maximum delay of a late message
     */
    public record NetworkConditions(long least, long most, int lost, int late, long latest) {
        /**
         * Returns random network conditions.
         *
         * @param dice the random number generator
         * @return the conditions
         */
        public static NetworkConditions of(SeededRandom dice) {
            long least = dice.between(50, 2_000) * EventScheduler.MICRO;
            long most = least + dice.between(100, dice.chance(200) ? 40_000 : 4_000) * EventScheduler.MICRO;
            boolean rough = dice.chance(120);
            int lost = dice.chance(500) ? dice.below(rough ? 200 : 80) : 0;
            int late = rough ? dice.below(300) : dice.chance(400) ? dice.below(60) : 0;
            return new NetworkConditions(least, most, lost, late, most + dice.between(50, 800) * EventScheduler.MILLI);
        }

        /**
         * Returns random network conditions with minimal delays in the absence of faults.
         *
         * @param dice the random number generator
         * @return the conditions
         */
        public static NetworkConditions ofFastMessages(SeededRandom dice) {
            long least = dice.between(10, 50) * EventScheduler.MICRO;
            long most = least + dice.between(10, 100) * EventScheduler.MICRO;
            return new NetworkConditions(least, most, 0, 0, most + dice.between(100, 800) * EventScheduler.MILLI);
        }

        /**
         * Returns a copy of these conditions in which all messages are late.
         *
         * @return conditions in which no message is lost and every message is late
         */
        public NetworkConditions slow() {
            return new NetworkConditions(least, most, 0, 1_000, latest);
        }

        /**
         * Returns a copy of these conditions without faults.
         *
         * @return conditions in which no message is lost or late
         */
        public NetworkConditions fair() {
            return new NetworkConditions(least, most, 0, 0, latest);
        }
    }

    /** The value that {@link #fate} returns for a message that never arrives. */
    public static final long NEVER = -1;

    private final SeededRandom dice;
    private NetworkConditions weather;
    private boolean outCut;
    private boolean inCut;

    /**
     * Creates a connected link.
     *
     * @param dice its own random number generator
     * @param weather the network conditions
     */
    public NetworkLink(SeededRandom dice, NetworkConditions weather) {
        this.dice = dice;
        this.weather = weather;
    }

    /**
     * Cuts the link in one or both directions, or restores it.
     *
     * @param out whether messages from the process are lost
     * @param in whether messages to the process are lost
     */
    public void cut(boolean out, boolean in) {
        outCut = out;
        inCut = in;
    }

    /**
     * Sets the network conditions.
     *
     * @param next the new conditions
     */
    public void weather(NetworkConditions next) {
        weather = next;
    }

    /**
     * Returns the minimum delay of a message.
     *
     * @return nanoseconds
     */
    public long shortest() {
        return weather.least;
    }

    /**
     * Returns the delay of a message that is sent now, or {@link #NEVER} if it is lost.
     *
     * @param out true if the process is the sender
     * @return the delay in nanoseconds, or {@link #NEVER}
     */
    public long fate(boolean out) {
        if (out ? outCut : inCut) {
            return NEVER;
        }
        int chance = dice.below(1000);
        if (chance < weather.lost) {
            return NEVER;
        }
        if (chance < weather.lost + weather.late) {
            return dice.between(weather.most, weather.latest);
        }
        return dice.between(weather.least, weather.most);
    }
}
