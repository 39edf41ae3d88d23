package io.locker.cli.faults;

import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;

/** A row of {@link PlantedFaultsTest}: a fault or a sound set-up, and what each tool must say about it. */
record Fault(String name, Plant plant, List<Report> reports) {
    Fault(String name, Plant plant, Report... reports) {
        this(name, plant, List.of(reports));
    }

    /** Sets up servers, files and clients. */
    interface Plant {
        /** Returns the address at which the tools run. */
        String in(Site site) throws Exception;
    }

    /** What a row may use: commands, a folder of its own, and a stack of resources that are closed after the row. */
    record Site(Commands commands, Path folder, Deque<AutoCloseable> resources) {
        <T extends AutoCloseable> T closeLater(T resource) {
            resources.push(resource);
            return resource;
        }

        TestServer ownServer(ServerLaunchConfig kind) {
            return closeLater(TestServers.own(kind));
        }
    }

    /** A command, its exit code, and a regular expression that its output must contain, or must not if it is quiet. */
    record Report(String command, int exitCode, String pattern, boolean quiet) {
        static Report says(String command, int exitCode, String pattern) {
            return new Report(command, exitCode, pattern, false);
        }

        static Report omits(String command, int exitCode, String pattern) {
            return new Report(command, exitCode, pattern, true);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
