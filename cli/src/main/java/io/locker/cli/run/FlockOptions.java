package io.locker.cli.run;

import io.locker.cli.support.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of one letter that {@code locker run} shares with {@code flock}. As there, they can be grouped and
 * repeated, a value can follow its letter directly, the last of {@code -s} and {@code -x} counts, and {@code -n}
 * overrides {@code -w}.
 */
final class FlockOptions {
    private final Map<String, String> given = new LinkedHashMap<>();

    /** Returns whether a word begins with one of these options. */
    static boolean begins(String word) {
        return word.length() > 1 && word.charAt(0) == '-' && "nwsxE".indexOf(word.charAt(1)) >= 0;
    }

    /**
     * Reads a group of options, and returns the index of the last word that it has used.
     *
     * @throws CommandException if a letter is unknown, or a value is missing
     */
    int read(List<String> words, int index) {
        String word = words.get(index);
        for (int i = 1; i < word.length(); i++) {
            char letter = word.charAt(i);
            switch (letter) {
                case 'n' -> given.put("--no-wait", "");
                case 's', 'x' -> {
                    given.remove(letter == 's' ? "--exclusive" : "--shared");
                    given.put(letter == 's' ? "--shared" : "--exclusive", "");
                }
                case 'w', 'E' -> {
                    boolean isAttached = i + 1 < word.length();
                    if (!isAttached && index + 1 == words.size()) {
                        throw CommandException.usage("This option requires a value. option=-" + letter);
                    }
                    String value = isAttached ? word.substring(i + 1) : words.get(index + 1);
                    given.put(letter == 'w' ? "--wait" : "--conflict-exit-code", value);
                    return isAttached ? index : index + 1;
                }
                default -> throw CommandException.usage("Unknown option; a long one has two dashes. option=-" + letter);
            }
        }
        return index;
    }

    /** Returns the long options that those read so far stand for, with their values. */
    Map<String, String> longOptions() {
        if (given.containsKey("--no-wait")) {
            given.remove("--wait");
        }
        return given;
    }
}
