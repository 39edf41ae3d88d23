package io.locker.testkit.check;

/**
 * An access to a fenced resource, as recorded by the resource.
 *
 * @param sequence the position in the order of all accesses, starting at 1
 * @param token the fencing token presented
 * @param who the name of the holder
 * @param kind the kind of access
 * @param accepted whether the resource accepted the access; false if it had already seen a newer token
 */
public record ResourceAccess(long sequence, long token, String who, Kind kind, boolean accepted) {

    /** The kind of an access. */
    public enum Kind {
        /** The holder begins to use the resource. */
        ENTER,
        /** The holder changes the resource. */
        WRITE,
        /** The holder has done with the resource. */
        LEAVE
    }

    /**
     * Returns the access as one line of text, without a line terminator.
     *
     * @return the fields, separated by spaces
     */
    public String encode() {
        return sequence + " " + token + " " + who + " " + kind + " " + (accepted ? "accepted" : "refused");
    }

    /**
     * Parses a line produced by {@link #encode()}.
     *
     * @param line one line
     * @return the access
     * @throws IllegalArgumentException if the line is not an encoded access
     */
    public static ResourceAccess decode(String line) {
        String[] fields = line.split(" ", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("An encoded access must have five fields. line=" + line);
        }
        return new ResourceAccess(
                Long.parseLong(fields[0]),
                Long.parseLong(fields[1]),
                fields[2],
                Kind.valueOf(fields[3]),
                fields[4].equals("accepted"));
    }
}
