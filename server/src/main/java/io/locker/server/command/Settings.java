package io.locker.server.command;

import io.locker.api.DurationText;
import io.locker.internal.text.BooleanText;
import io.locker.internal.text.NearestName;
import io.locker.server.access.ConfigLineReader;
import io.locker.spi.DurationParser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The values of the settings and their sources. The command line overrides the environment, which overrides the file.
 */
final class Settings {
    private static final String CONFIG = "config";
    private static final String CONFIG_VARIABLE = "LOCKER_SERVER_CONFIG";

    private final Map<String, String> environment;
    private final Map<Setting, Found> found = new EnumMap<>(Setting.class);
    private final List<String> warnings = new ArrayList<>();

    /** An unparsed value and its source. */
    private record Found(String text, String where) {}

    private Settings(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Reads all settings; throws {@link SettingException} if one is unknown or is repeated on the command line. */
    static Settings read(List<String> args, Map<String, String> environment) {
        Settings settings = new Settings(environment);
        Map<String, String> line = settings.readLine(args);
        for (Setting setting : Setting.values()) {
            String text = environment.get(setting.variable());
            if (text != null) {
                settings.found.putIfAbsent(setting, new Found(text, setting.variable()));
            }
        }
        String file = line.getOrDefault(CONFIG, environment.get(CONFIG_VARIABLE));
        if (file != null) {
            settings.readFile(file);
        }
        return settings;
    }

    private Map<String, String> readLine(List<String> args) {
        Map<String, String> line = new TreeMap<>();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            if (!arg.startsWith("--")) {
                throw new SettingException("Unexpected argument; a setting must begin with two dashes. word=" + arg);
            }
            int equals = arg.indexOf('=');
            String key = equals < 0 ? arg.substring(2) : arg.substring(2, equals);
            Optional<Setting> setting = Setting.of(key);
            if (setting.isEmpty() && !key.equals(CONFIG)) {
                throw unknown(key, "the command line");
            }
            String text;
            if (equals >= 0) {
                text = arg.substring(equals + 1);
            } else if (setting.filter(Setting::isSwitch).isPresent()
                    && (i + 1 == args.size() || args.get(i + 1).startsWith("--"))) {
                text = "true";
            } else if (i + 1 < args.size()) {
                i++;
                text = args.get(i);
            } else {
                throw new SettingException("The setting requires a value. setting=" + arg);
            }
            if (line.put(key, text) != null) {
                throw new SettingException("A setting must not be repeated on the command line. setting=--" + key);
            }
            setting.ifPresent(known -> found.put(known, new Found(text, "--" + key)));
        }
        return line;
    }

    private void readFile(String written) {
        Path file;
        try {
            file = ShellValueParser.read(written, environment).path(environment);
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    "The configuration file cannot be read. file=" + written + " detail=" + e.getMessage(), e);
        }
        Map<Setting, Found> there = new EnumMap<>(Setting.class);
        for (SettingsFile.Line line : new SettingsFile(file).read()) {
            Setting setting = Setting.of(line.key()).orElseThrow(() -> unknown(line.key(), line.where()));
            Found earlier = there.put(setting, new Found(line.text(), line.where()));
            if (earlier != null && !earlier.text().equals(line.text())) {
                warnings.add("The setting appears twice in the configuration file; the later value is used. setting="
                        + line.key()
                        + " first=\"" + earlier.where() + "\" second=\"" + line.where() + '"');
            }
        }
        there.forEach(found::putIfAbsent);
    }

    private static SettingException unknown(String key, String where) {
        List<String> known =
                List.of(Setting.values()).stream().map(Setting::key).toList();
        return new SettingException("There is no such setting. setting=" + key + " where=\"" + where + '"'
                + NearestName.hint(key, known) + " known=" + known);
    }

    /** Returns log messages about settings that were accepted but may be mistakes. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the configured value, or else the default; empty if there is neither. */
    Optional<String> text(Setting setting) {
        if (written(setting).isPresent()) {
            return value(setting).map(ShellValueParser::text);
        }
        return Optional.of(setting.usual()).filter(text -> !text.isEmpty());
    }

    /**
     * An empty environment variable counts as unset, because containers often get empty variables for unused settings.
     */
    private Optional<ShellValueParser> value(Setting setting) {
        return Optional.ofNullable(found.get(setting))
                .filter(one -> !(one.text().isEmpty() && one.where().equals(setting.variable())))
                .map(Found::text)
                .map(text -> parsed(setting, () -> ShellValueParser.read(text, environment)));
    }

    /** Returns the configured value, unparsed. */
    Optional<String> written(Setting setting) {
        return Optional.ofNullable(found.get(setting)).map(Found::text);
    }

    private <T> T parsed(Setting setting, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw refuse(setting, String.valueOf(e.getMessage()));
        }
    }

    String required(Setting setting) {
        return text(setting).orElseThrow(() -> refuse(setting, "The setting is required."));
    }

    int number(Setting setting, int least, int most) {
        String text = required(setting);
        try {
            int number = Integer.parseInt(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw refuse(setting, "The value must be a number from " + least + " to " + most + ".");
    }

    Duration duration(Setting setting, TimeUnit defaultUnit, Duration min, Duration max) {
        return DurationParser.parse(required(setting), defaultUnit)
                .filter(read -> read.compareTo(min) >= 0 && read.compareTo(max) <= 0)
                .orElseThrow(() -> refuse(
                        setting,
                        "The value must be a duration from " + DurationText.of(min) + " to " + DurationText.of(max)
                                + "."));
    }

    /** Returns the value as an absolute path. */
    Optional<Path> path(Setting setting) {
        return value(setting).map(value -> parsed(setting, () -> value.path(environment)));
    }

    boolean isOn(Setting setting) {
        return BooleanText.parse(required(setting))
                .orElseThrow(() -> refuse(setting, "The value must be true or false."));
    }

    /** Returns the exception for an invalid setting. */
    SettingException refuse(Setting setting, String why) {
        Found one = found.get(setting);
        return new SettingException("The setting is invalid. setting=" + setting.key() + " value="
                + written(setting).map(ConfigLineReader::strip).orElse(setting.usual()) + " where=\""
                + (one == null ? "usual" : one.where()) + "\" detail=" + why);
    }
}
