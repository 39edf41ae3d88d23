package io.locker.server.access;

import io.locker.server.groups.GroupDirectorySettings;
import java.lang.System.Logger.Level;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The rules in force: lines of text, each of which only ever allows something.
 *
 * <pre>
 * # Who is in a group; several lines add up.
 * group writers ann bob
 * # Groups whose members a directory has.
 * directory ldaps://ldap.example.org/ou=groups,dc=example,dc=org writers readers
 * # Who may do what with which names; the names are all that is left of the line.
 * allow @writers acquire orders/* # but for a remark
 * allow ann inspect,break *
 * allow carol administer
 * </pre>
 *
 * <p>With deny rules or longest-prefix matching, no line could be understood alone. Files are line-based, like
 * {@code authorized_keys}, so lock names need no escaping.
 */
final class AccessRules {
    private static final System.Logger LOG = System.getLogger(AccessRules.class.getName());
    /** Matches a trailing comma, an ambiguous comment, or quotes around the whole text. */
    private static final Pattern SUSPICIOUS_NAME = Pattern.compile(",([\\s\\h]|$)|[\\s\\h]#|^([\"']).*\\2$");

    private static final Pattern SEVERAL = Pattern.compile("[,\\s\\h]");

    /** Matches the quotation marks of a word processor, and plain ones at the beginning. */
    private static final Pattern QUOTE = Pattern.compile("[\\p{Pi}\\p{Pf}\u201a\u201e\u300c\uff02]|^[\"'`]");

    /** Each permission, with the number of its line. */
    private final Map<Allowed, Integer> allowed;

    private final Map<String, Set<String>> members;
    private final Set<GroupDirectorySettings> directories;
    private final Map<String, UserPermissions> byUser = new HashMap<>();

    private AccessRules(
            Map<Allowed, Integer> allowed, Map<String, Set<String>> members, Set<GroupDirectorySettings> directories) {
        this.allowed = allowed;
        this.members = members;
        this.directories = Set.copyOf(directories);
        Map<String, UserPermissions.Builder> builders = new HashMap<>();
        allowed.forEach((one, line) -> users(one.subject(), line)
                .forEach(user -> builders.computeIfAbsent(user, none -> new UserPermissions.Builder())
                        .add(one.verb(), one.names())));
        builders.forEach((user, builder) -> byUser.put(user, builder.build()));
    }

    private Set<String> users(String subject, int line) {
        if (!subject.startsWith("@")) {
            return Set.of(subject);
        }
        Set<String> users = members.get(subject.substring(1));
        if (users == null) {
            throw new IllegalArgumentException("The access rules cannot be read. why=\"There is no such group.\" line="
                    + line + " group=" + subject);
        }
        return users;
    }

    /** Parses rules; throws IllegalArgumentException with the line number if a rule is invalid. */
    static AccessRules parse(String text) {
        Parser parser = new Parser();
        ConfigLineReader.each("The access rules cannot be read.", text, parser::line);
        return new AccessRules(parser.allowed, parser.members, parser.directories);
    }

    Set<GroupDirectorySettings> directories() {
        return directories;
    }

    /** Returns a copy of these rules with additional group members. */
    AccessRules withMembers(Map<String, Set<String>> further) {
        Map<String, Set<String>> all = new HashMap<>();
        members.forEach((group, users) -> {
            Set<String> together = new HashSet<>(users);
            together.addAll(further.getOrDefault(group, Set.of()));
            all.put(group, together);
        });
        return new AccessRules(allowed, all, directories);
    }

    UserPermissions of(Principal who) {
        return byUser.getOrDefault(who.name(), UserPermissions.NONE);
    }

    private record Allowed(String subject, Permission verb, NamePattern names) {}

    private static final class Parser {
        private static final String BLANKS = "[\\s\\h]+";
        private static final NamePattern NO_NAMES = new NamePattern("", false);

        private final Map<String, Set<String>> members = new HashMap<>();
        private final Map<Allowed, Integer> allowed = new LinkedHashMap<>();
        private final Set<GroupDirectorySettings> directories = new HashSet<>();

        void line(int number, String line) {
            String[] fields = line.split(BLANKS, 2);
            String arguments = fields.length < 2 ? "" : fields[1];
            switch (fields[0]) {
                case "group" -> group(ConfigLineReader.withoutRemark(arguments));
                case "directory" -> directory(ConfigLineReader.withoutRemark(arguments));
                case "allow" -> allow(number, arguments);
                default ->
                    throw new IllegalArgumentException(
                            "A line must begin with group, directory or allow. found=" + fields[0]);
            }
        }

        private void group(String arguments) {
            String[] fields = arguments.split(BLANKS);
            String name = new Principal(fields[0]).name();
            Set<String> users = members.computeIfAbsent(name, none -> new HashSet<>());
            for (String field : List.of(fields).subList(1, fields.length)) {
                users.add(new Principal(field).name());
            }
        }

        private void directory(String arguments) {
            List<String> fields = List.of(arguments.split(BLANKS));
            if (fields.size() < 2) {
                throw new IllegalArgumentException("A directory line must have the form: directory ADDRESS GROUPS.");
            }
            List<String> groups = fields.subList(1, fields.size());
            directories.add(GroupDirectorySettings.parse(fields.getFirst(), Set.copyOf(groups)));
            groups.forEach(this::group);
        }

        private void allow(int number, String arguments) {
            String[] fields = arguments.split(BLANKS, 3);
            if (fields.length < 2) {
                throw new IllegalArgumentException("An allow line must have the form: allow WHO VERBS NAMES.");
            }
            String subject = fields[0];
            Principal checked = new Principal(subject.startsWith("@") ? subject.substring(1) : subject);
            String[] verbs = fields[1].split(",", -1);
            boolean administers = verbs.length == 1 && verbs[0].equals(Permission.ADMINISTER.toString());
            if (administers != (fields.length == 2 || (administers && fields[2].startsWith("#")))) {
                throw new IllegalArgumentException(
                        "The verbs must be followed by a name pattern, except administer, which must appear alone."
                                + " user=" + checked);
            }
            NamePattern names = administers ? NO_NAMES : names(number, ConfigLineReader.withoutRemark(fields[2]));
            for (String field : verbs) {
                Permission verb = Permission.parse(field);
                if (verb == Permission.ADMINISTER && !administers) {
                    throw new IllegalArgumentException(
                            "The verb administer must not be combined with other verbs or with names.");
                }
                allowed.putIfAbsent(new Allowed(subject, verb, names), number);
            }
        }

        /**
         * Parses a name pattern. Refuses text that looks like a list, a comment or a quotation, which would match no
         * lock.
         */
        private static NamePattern names(int number, String written) {
            if (SUSPICIOUS_NAME.matcher(written).find()) {
                throw new IllegalArgumentException(
                        "A line must have one name, optionally ending in a star; put further names and comments on"
                                + " separate lines. names=" + written);
            }
            NamePattern names = NamePattern.parse(written);
            Consumer<String> warn = text -> LOG.log(Level.WARNING, text + " line=" + number + " name=\"" + names + '"');
            if (SEVERAL.matcher(written).find()) {
                warn.accept("An access rule covers one name that contains a space or a comma; put several names on"
                        + " separate lines.");
            }
            if (QUOTE.matcher(written).find()) {
                warn.accept("An access rule covers only names that contain its quotation marks; remove them unless the"
                        + " locks have them too.");
            }
            if (!Normalizer.isNormalized(written, Normalizer.Form.NFC)) {
                warn.accept("An access rule has decomposed accents, and does not cover the same name as it is usually"
                        + " typed; save the file in Unicode's form NFC.");
            }
            return names;
        }
    }
}
