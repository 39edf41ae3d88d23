package io.locker.cli.doctor;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.internal.credentials.Authority;
import io.locker.internal.hosts.SeparateServers;
import io.locker.internal.setup.NotSetUp;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds a scratch lock through one host of an address, and tries it through each of the others.
 *
 * <p>If two hosts both grant it, they are separate servers, which is a finding. A host that grants no locks, such as a
 * standby, is not checked. On MongoDB, each secondary takes one request timeout.
 *
 * <p>An application does not notice every such case. On {@code etcd:}, it merely logs a warning about separate
 * clusters, and does not look for them at all if it logs in with a user.
 */
final class HostTrial implements AutoCloseable {
    /** The parameter with which an address of PostgreSQL can replace its hosts. */
    private static final String HOST_PARAMETER = "host";

    private final String name;
    private final Checkup checkup;
    private final List<Locker> clients = new ArrayList<>();
    private final List<String> agreeing = new ArrayList<>();
    private final List<String> granting = new ArrayList<>();
    private final List<String> notSetUp = new ArrayList<>();
    private @Nullable Hold hold;

    HostTrial(String name, Checkup checkup) {
        this.name = name;
        this.checkup = checkup;
    }

    /** Returns, for each host of an address, the address with only that host. */
    static Map<String, BackendUri> split(BackendUri uri) {
        Map<String, BackendUri> addresses = new LinkedHashMap<>();
        String inParameter = uri.parameters().get(HOST_PARAMETER);
        if (inParameter != null) {
            for (String host : inParameter.split(",", -1)) {
                Map<String, String> parameters = new HashMap<>(uri.parameters());
                parameters.put(HOST_PARAMETER, host);
                addresses.put(host, new BackendUri(uri.scheme(), uri.rest(), parameters));
            }
        } else if (uri.rest().startsWith("//") && !uri.scheme().equals("file")) {
            Authority authority = Authority.of(uri, "");
            String hosts = authority.rawHosts().replaceFirst("#.*", "");
            int start = uri.rest().length()
                    - authority.rawPath().length()
                    - authority.rawHosts().length();
            for (String host : hosts.split(",", -1)) {
                String rest = uri.rest().substring(0, start) + host + uri.rest().substring(start + hosts.length());
                addresses.put(host, new BackendUri(uri.scheme(), rest, uri.parameters()));
            }
        }
        return addresses;
    }

    /** Records the results. It does nothing for a single host. */
    <A> void run(Map<String, A> addresses, Function<A, Locker> opener) {
        if (addresses.size() > 1) {
            checkup.claim(Question.ONE_STORE);
            addresses.forEach((host, address) -> {
                try {
                    clients.add(opener.apply(address));
                    tryThrough(host, clients.getLast());
                } catch (LockException e) {
                    noteFailure(host, e);
                }
            });
            report();
        }
    }

    private void tryThrough(String host, Locker client) {
        Optional<Hold> granted = client.lock(name).tryAcquire();
        if (granted.isEmpty()) {
            agreeing.add(host);
            return;
        }
        if (hold == null) {
            hold = granted.get();
        } else {
            granted.get().close();
            hold.check(); // A hold that was lost meanwhile proves nothing.
        }
        granting.add(host);
    }

    private void noteFailure(String host, LockException failure) {
        if (NotSetUp.caused(failure)) {
            notSetUp.add(host);
        } else {
            checkup.notChecked(
                    Check.EXCLUSION,
                    "No lock could be tried through this host, which is normal for a standby or a replica. host=" + host
                            + " detail=" + failure.getMessage());
        }
    }

    private void report() {
        if (granting.size() > 1) {
            finding("Several hosts of the address granted the same lock at once. hosts=" + granting);
        } else if (!granting.isEmpty() && !notSetUp.isEmpty()) {
            finding("Locker has been used at only some hosts of the address, so they are separate servers. used="
                    + granting + " unused=" + notSetUp);
        } else if (!notSetUp.isEmpty()) {
            checkup.notChecked(
                    Check.EXCLUSION, "Locker has not been used at this address; add --create to try each host.");
        } else if (!agreeing.isEmpty()) {
            checkup.sound(
                    Check.EXCLUSION,
                    "A lock that was held through one host was refused through others. held=" + granting + " refused="
                            + agreeing);
        }
    }

    private void finding(String detail) {
        checkup.finding(Check.EXCLUSION, detail, Guarantee.LINEARIZABLE, SeparateServers.FIX);
    }

    @Override
    public void close() {
        clients.forEach(Locker::close);
    }
}
