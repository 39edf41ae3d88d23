package io.locker.server.command;

import io.locker.internal.text.UserFile;
import io.locker.server.access.ConfigLineReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.BiConsumer;

/** A file of {@code key = value} lines in the format of {@link Properties}, with a line number for each setting. */
final class SettingsFile {
    private final Path file;

    SettingsFile(Path file) {
        this.file = file;
    }

    /** A setting with its unparsed value, and with its file and line for messages. */
    record Line(String key, String text, String where) {}

    /** Reads all settings in their order; throws {@link SettingException}. */
    List<Line> read() {
        List<Line> found = new ArrayList<>();
        try {
            each(UserFile.text(file), (number, text) -> {
                Properties one = new Properties();
                try {
                    one.load(new StringReader(text));
                } catch (IOException | IllegalArgumentException e) {
                    throw unreadable(where(number), e);
                }
                one.forEach((key, value) ->
                        found.add(new Line(ConfigLineReader.strip((String) key), (String) value, where(number))));
            });
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(file.toString(), e);
        }
        return found;
    }

    private String where(int number) {
        return file + " line " + number;
    }

    private static SettingException unreadable(String where, Exception why) {
        return new SettingException(
                "The configuration file cannot be read. file=" + where + " detail=" + why.getMessage(), why);
    }

    /** Passes each logical line to the consumer; a line that ends with a backslash continues on the next one. */
    private static void each(String text, BiConsumer<Integer, String> taker) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            int first = i;
            StringBuilder whole = new StringBuilder(ConfigLineReader.strip(lines.get(i)));
            if (whole.indexOf("#") != 0 && whole.indexOf("!") != 0) {
                while (goesOn(lines.get(i)) && i + 1 < lines.size()) {
                    i++;
                    whole.append('\n').append(lines.get(i));
                }
            }
            taker.accept(first + 1, whole.toString());
        }
    }

    private static boolean goesOn(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }
}
