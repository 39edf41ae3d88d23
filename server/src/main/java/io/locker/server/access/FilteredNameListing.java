package io.locker.server.access;

import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceCall.ListNames;
import io.locker.service.ServiceMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the lock names that a user may see. One list request is replaced by a request for each of the user's name
 * patterns, all with the original call id, and the responses are merged. Hidden names therefore do not count toward the
 * user's limit.
 */
final class FilteredNameListing {
    /** The maximum number of requests for one listing; each returns a page of its own. */
    static final int MAX_REQUESTS = 16;

    private final Map<Long, Listing> open = new ConcurrentHashMap<>();

    /** A listing in progress. A failed one is reported once, and kept until all its responses have arrived. */
    private record Listing(int limit, int missing, boolean failed, TreeSet<LockName> names) {}

    /** Returns the requests that replace a call; throws LimitReachedException if there would be too many. */
    List<ServiceCall> ask(ListNames call, UserPermissions rights) {
        List<NamePattern> patterns = rights.within(Permission.INSPECT, call.prefix());
        if (patterns.size() > MAX_REQUESTS) {
            throw new LimitReachedException(
                    "This user's rules have too many name patterns to list at once; use a longer prefix. rules="
                            + patterns.size() + " limit=" + MAX_REQUESTS);
        }
        if (!patterns.isEmpty()) {
            open.put(call.id(), new Listing(call.limit(), patterns.size(), false, new TreeSet<>()));
        }
        List<ServiceCall> asked = new ArrayList<>();
        for (NamePattern pattern : patterns) {
            asked.add(new ListNames(call.id(), pattern.text(), call.after(), pattern.open() ? call.limit() : 1));
        }
        return asked;
    }

    /** Processes a response; returns the response for the user, or null if there is none to send now. */
    ServiceMessage.@Nullable Response answered(ServiceMessage.Response answer, UserPermissions rights) {
        Listing before = open.remove(answer.id());
        if (before == null) {
            return answer instanceof ServiceMessage.NamesListed ? null : answer;
        }
        boolean failsNow = !(answer instanceof ServiceMessage.NamesListed);
        if (answer instanceof ServiceMessage.NamesListed listed) {
            listed.names().stream()
                    .filter(name -> rights.may(Permission.INSPECT, name.value()))
                    .forEach(before.names()::add);
        }
        boolean failed = before.failed() || failsNow;
        if (before.missing() > 1) {
            open.put(answer.id(), new Listing(before.limit(), before.missing() - 1, failed, before.names()));
        }
        if (before.failed()) {
            return null;
        }
        if (failsNow) {
            return answer;
        }
        return before.missing() > 1 ? null : new ServiceMessage.NamesListed(answer.id(), first(before));
    }

    private static List<LockName> first(Listing listing) {
        return listing.names().stream().limit(Math.max(0, listing.limit())).toList();
    }
}
