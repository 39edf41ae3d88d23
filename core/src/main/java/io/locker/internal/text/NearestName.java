package io.locker.internal.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;

/** Suggests the intended name for a mistyped option, setting or parameter. */
public final class NearestName {
    private static final int MAX_EDITS = 2;

    /** Two edits would turn any name up to this length into nearly any other. */
    private static final int SHORT_NAME = 4;

    /** What other tools append to the name of a file option, as in cacert and key-file. */
    private static final String FILE_SUFFIX = "(?<=.)(certs?)?(file|path)?$";

    private NearestName() {}

    /**
     * Returns the field of an error message that suggests a name. Case, dashes and underscores do not count as typos.
     * An added {@code cert}, {@code file} or {@code path} counts as one typo.
     *
     * @param typed the unknown name
     * @param known the valid names
     * @return a space and {@code nearest=NAME}; empty if no name is within two typos (one typo if the given name is
     *     short)
     */
    public static String hint(String typed, Collection<String> known) {
        String word = normalize(Objects.requireNonNull(typed, "typed"));
        int fewest = (word.length() <= SHORT_NAME ? 1 : MAX_EDITS) + 1;
        String stem = word.replaceFirst(FILE_SUFFIX, "");
        String hint = "";
        for (String name : new TreeSet<>(Objects.requireNonNull(known, "known"))) {
            String candidate = normalize(name);
            int edits = Math.abs(word.length() - candidate.length()) < fewest ? distance(word, candidate) : fewest;
            if (candidate.equals(stem)) {
                edits = Math.min(edits, 1);
            }
            if (edits < fewest && edits < word.length()) {
                fewest = edits;
                hint = " nearest=" + name;
            }
        }
        return hint;
    }

    private static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    /** The edit distance, in which two swapped neighbours are one edit. */
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
