package io.locker.testsupport.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The launch configuration of OpenLDAP, with the schema of RFC 2307 and the suffix {@code dc=test}.
 *
 * @param settings further global lines of {@code slapd.conf}
 * @param ldif the entries below the suffix
 * @param scheme {@code ldap} or {@code ldaps}
 */
public record LdapLaunchConfig(String settings, String ldif, String scheme) implements ServerLaunchConfig {
    private static final String ROOT = NisLaunchConfig.UNPACKED;

    @Override
    public String name() {
        return "ldap";
    }

    @Override
    public List<String> programs() {
        return List.of(ROOT + "/usr/sbin/slapd");
    }

    @Override
    public List<String> version(Path program) {
        return slapd(program, "-VV");
    }

    @Override
    public List<List<String>> prepare(ServerLaunchConfig.ServerInstance instance) {
        List<String> conf = new ArrayList<>();
        for (String schema : List.of("core", "cosine", "nis")) {
            conf.add("include " + ROOT + "/etc/ldap/schema/" + schema + ".schema");
        }
        conf.addAll(List.of(settings, "database ldif", "suffix dc=test", "directory " + instance.directory()));
        try {
            Files.write(instance.directory().resolve("slapd.conf"), conf);
            Files.writeString(instance.directory().resolve("entries"), "dn: dc=test\nobjectClass: domain\n\n" + ldif);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of(slapd(instance.program(), "-T add -f slapd.conf -l entries"));
    }

    @Override
    public List<String> command(ServerLaunchConfig.ServerInstance instance) {
        return slapd(instance.program(), "-d none -f slapd.conf -h " + url(instance.port()));
    }

    private static List<String> slapd(Path program, String arguments) {
        return List.of(
                "sh", "-c", "LD_LIBRARY_PATH=$(echo " + ROOT + "/usr/lib/*-linux-*) exec " + program + " " + arguments);
    }

    @Override
    public String url(int port) {
        return scheme + "://127.0.0.1:" + port;
    }
}
