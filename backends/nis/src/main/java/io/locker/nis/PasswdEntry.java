package io.locker.nis;

import io.locker.nis.rpc.XdrWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fields of a passwd(5) line that Locker needs. Its accounts have no home directory of their own, and no login
 * shell.
 */
record PasswdEntry(String name, int uid, int gid, String gecos) {
    private static final String HOME = "/";
    private static final String SHELL = "/bin/false";
    private static final Pattern LINE =
            Pattern.compile("([^:]+):[^:]*:([0-9]{1,9}):([0-9]{1,9}):([^:]*):" + HOME + ":" + SHELL);

    /** Reads a line; throws IllegalArgumentException if it is not that of one of Locker's accounts. */
    static PasswdEntry parse(String line) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            throw new IllegalArgumentException(
                    "The passwd entry must have the format that locker nis-accounts prints.");
        }
        return new PasswdEntry(
                fields.group(1), Integer.parseInt(fields.group(2)), Integer.parseInt(fields.group(3)), fields.group(4));
    }

    PasswdEntry withGecos(String changed) {
        return new PasswdEntry(name, uid, gid, changed);
    }

    String line(String passwordHash) {
        return String.join(":", name, passwordHash, Integer.toString(uid), Integer.toString(gid), gecos, HOME, SHELL);
    }

    /** Returns the arguments that make yppasswdd change the account to this entry. */
    XdrWriter updateArguments(String oldPassword, String passwordHash) {
        return new XdrWriter()
                .strings(oldPassword, name, passwordHash)
                .ints(uid, gid)
                .strings(gecos, HOME, SHELL);
    }
}
