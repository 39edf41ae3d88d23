package io.locker.testkit.check;

import io.locker.api.LockMode;

/**
 * A hold as observed by its holder.
 *
 * @param who the holder's process and thread, separated by a slash and without spaces
 * @param mode the mode of the hold
 * @param permits the number of semaphore permits; 0 for a lock with modes
 * @param token its fencing token
 * @param times the times at which the hold was requested, granted and released
 */
public record ObservedHold(String who, LockMode mode, int permits, long token, Times times) {

    /**
     * The timestamps of a hold, in nanoseconds of the shared monotonic clock.
     *
     * @param asked the time just before the call that requested the hold
     * @param queued the time from which the claim counts as queued
     * @param granted the time just after the call that returned the hold
     * @param released the time just before the call that released the hold
     */
    public record Times(long asked, long queued, long granted, long released) {

        /**
         * Checks that the timestamps are in order.
         *
         * @param asked the time of the request
         * @param queued the time from which the claim counts as queued
         * @param granted the time of the grant
         * @param released the time of the release
         */
        public Times {
            if (asked > queued || queued > granted || granted > released) {
                throw new IllegalArgumentException("The timestamps of a hold must be in order. asked=" + asked
                        + " queued=" + queued + " granted=" + granted + " released=" + released);
            }
        }
    }

    /**
     * Returns the name of the holder's process.
     *
     * @return the part of {@link #who()} before the slash
     */
    public String process() {
        int slash = who.indexOf('/');
        return slash < 0 ? who : who.substring(0, slash);
    }

    /**
     * Returns the hold as one line of text, without a line terminator.
     *
     * @return the fields, separated by spaces
     */
    public String encode() {
        return who + " " + mode + " " + permits + " " + token + " " + times.asked + " " + times.queued + " "
                + times.granted + " " + times.released;
    }

    /**
     * Parses a line produced by {@link #encode()}.
     *
     * @param line one line
     * @return the hold
     * @throws IllegalArgumentException if the line is not an encoded hold
     */
    public static ObservedHold decode(String line) {
        String[] fields = line.split(" ", -1);
        if (fields.length != 8) {
            throw new IllegalArgumentException("An encoded hold must have eight fields. line=" + line);
        }
        Times times = new Times(
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                Long.parseLong(fields[6]),
                Long.parseLong(fields[7]));
        return new ObservedHold(
                fields[0], LockMode.valueOf(fields[1]), Integer.parseInt(fields[2]), Long.parseLong(fields[3]), times);
    }
}
