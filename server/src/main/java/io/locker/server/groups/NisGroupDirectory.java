package io.locker.server.groups;

import io.locker.api.BackendUnavailableException;
import io.locker.nis.rpc.Deadline;
import io.locker.nis.rpc.NisAddress;
import io.locker.nis.rpc.YpClient;
import io.locker.server.tls.ListenRules;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The groups in the map {@code group.byname} of a NIS domain. */
record NisGroupDirectory(NisAddress address) implements UserGroupDirectory {
    private static final int FIELDS = 4;

    @Override
    public Map<String, Set<String>> members(Set<String> groups) throws IOException {
        Deadline deadline = Deadline.after(TIMEOUT, TimeSource.system());
        Map<String, Set<String>> members = new HashMap<>();
        try (YpClient ypserv = new YpClient(address)) {
            for (String group : groups) {
                ypserv.match("group.byname", group, deadline).ifPresent(line -> members.put(group, usersOf(line)));
            }
        } catch (BackendUnavailableException e) {
            throw new IOException(e.getMessage(), e);
        }
        return members;
    }

    /** Returns the users in a line of group(5); empty if the line is malformed. */
    static Set<String> usersOf(String line) {
        String[] fields = line.split(":", -1);
        if (fields.length != FIELDS) {
            return Set.of();
        }
        return Stream.of(fields[FIELDS - 1].split(",", -1))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public boolean isProtected() {
        return ListenRules.isLoopback(address.rpcbind().host());
    }
}
