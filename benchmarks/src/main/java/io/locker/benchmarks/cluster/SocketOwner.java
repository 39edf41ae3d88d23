package io.locker.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds out from Linux's {@code /proc} which process has opened a TCP connection. */
final class SocketOwner {
    private static final int INODE_COLUMN = 9;

    private SocketOwner() {}

    /** Returns whether one of the processes owns the socket with these ports, or its owner has already closed it. */
    static boolean mayBeAmong(List<Long> pids, int localPort, int remotePort) {
        String local = String.format(Locale.ROOT, ":%04X", localPort);
        String remote = String.format(Locale.ROOT, ":%04X", remotePort);
        // Linux can skip a row while the table changes, so a missing row is looked for again.
        return Stream.of("tcp6", "tcp", "tcp6", "tcp")
                .map(Path.of("/proc/net")::resolve)
                .filter(Files::exists)
                .flatMap(table -> lines(table).stream())
                .filter(line -> line.contains(local))
                .map(line -> line.strip().split(" +", -1))
                .filter(row -> row[1].endsWith(local) && row[2].endsWith(remote) && !row[INODE_COLUMN].equals("0"))
                .findFirst()
                .map(row -> pids.stream().anyMatch(pid -> hasOpen(pid, "socket:[" + row[INODE_COLUMN] + "]")))
                .orElse(true);
    }

    private static List<String> lines(Path table) {
        try {
            return Files.readAllLines(table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasOpen(long pid, String socket) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return descriptors.anyMatch(descriptor -> refersTo(descriptor, socket));
        } catch (IOException | UncheckedIOException ended) {
            return false;
        }
    }

    private static boolean refersTo(Path descriptor, String socket) {
        try {
            return Files.readSymbolicLink(descriptor).toString().equals(socket);
        } catch (IOException closed) {
            return false;
        }
    }
}
