package io.locker.cli.support;

import io.locker.api.LockInfo;
import java.util.List;

/** Formats the holders and waiters of a lock for display. */
public final class HolderText {

    private HolderText() {}

    /**
     * Returns a description of a holder or waiter.
     *
     * @param holder the holder's name, which is split into host and process id if possible
     * @param purpose the stated purpose; may be empty
     * @return a string such as {@code web-2 (pid 811, backup.sh)}
     */
    public static String who(String holder, String purpose) {
        int colon = holder.lastIndexOf(':');
        boolean isPid = colon > 0
                && colon < holder.length() - 1
                && holder.chars().skip(colon + 1L).allMatch(c -> c >= '0' && c <= '9');
        String more = isPid ? "pid " + holder.substring(colon + 1) : "";
        if (!purpose.isEmpty()) {
            more = more.isEmpty() ? purpose : more + ", " + purpose;
        }
        String name = isPid ? holder.substring(0, colon) : holder;
        return SafeText.of(more.isEmpty() ? name : name + " (" + more + ")");
    }

    /** Describes the holders of a lock: {@code held by web-2 (pid 811, backup.sh) for 12 s}, or {@code not held}. */
    public static String heldBy(List<LockInfo.Holder> holders) {
        if (holders.isEmpty()) {
            return "not held";
        }
        LockInfo.Holder first = holders.getFirst();
        StringBuilder text = new StringBuilder(first.isKept() ? "kept by " : "held by ")
                .append(who(first.holder(), first.purpose()));
        if (holders.size() > 1) {
            text.append(" and ").append(holders.size() - 1).append(holders.size() == 2 ? " other" : " others");
        }
        first.heldFor().ifPresent(held -> text.append(" for ").append(Durations.describe(held)));
        return text.toString();
    }

    /** Formats a queue position, which starts at 1, as {@code 1st}, {@code 2nd} or {@code 11th}. */
    public static String ordinal(int place) {
        int tens = place % 100;
        if (tens >= 11 && tens <= 13) {
            return place + "th";
        }
        return switch (place % 10) {
            case 1 -> place + "st";
            case 2 -> place + "nd";
            case 3 -> place + "rd";
            default -> place + "th";
        };
    }
}
