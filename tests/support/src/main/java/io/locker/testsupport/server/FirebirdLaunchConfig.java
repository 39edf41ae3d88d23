package io.locker.testsupport.server;

import java.nio.file.Path;
import java.util.List;

/** The launch configuration of Firebird 3 from Debian's unpacked packages, with the database {@code locks}. */
public record FirebirdLaunchConfig() implements ServerLaunchConfig {
    private static final String ROOT = NisLaunchConfig.UNPACKED;

    /** As a "boot build", Firebird looks for its files in the working directory instead of Debian's locations. */
    private static final String ENVIRONMENT = """
            root=$1 libraries=$(echo "$1"/usr/lib/*-linux-*)
            export LD_LIBRARY_PATH="$libraries" FIREBIRD_BOOT_BUILD=1
            export FIREBIRD="$PWD" FIREBIRD_LOCK="$PWD" FIREBIRD_MSG="$PWD"
            """;

    private static final String CREATE = """
            cp -R "$libraries/firebird/3.0/plugins" "$libraries/firebird/3.0/firebird.msg" .
            cp "$root/etc/firebird/3.0/plugins.conf" .
            mkdir intl
            cp "$libraries"/firebird/3.0/intl/*.so "$root/etc/firebird/3.0/fbintl.conf" intl
            echo "locks = $PWD/locks.fdb" >databases.conf
            cat >firebird.conf <<END
            RemoteBindAddress = 127.0.0.1
            RemoteServicePort = $2
            SecurityDatabase = $PWD/security.fdb
            END
            "$root/usr/bin/isql-fb" -bail -quiet -user sysdba <<END
            create database '$PWD/security.fdb';
            create database '$PWD/locks.fdb';
            create user sysdba password 'test';
            commit;
            END
            """;

    @Override
    public String name() {
        return "firebird";
    }

    @Override
    public List<String> programs() {
        return List.of(ROOT + "/usr/sbin/firebird");
    }

    @Override
    public List<String> version(Path program) {
        return shell("exec \"$2\" -z", program);
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        return List.of(shell(CREATE, instance.port()));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return shell("exec \"$2\"", instance.program());
    }

    private static List<String> shell(String script, Object argument) {
        return List.of("sh", "-ec", ENVIRONMENT + script, "sh", ROOT, argument.toString());
    }

    @Override
    public String url(int port) {
        return "jdbc:firebird://127.0.0.1:" + port + "/locks?user=sysdba&password=test";
    }
}
