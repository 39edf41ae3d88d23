package io.locker.driver;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockInfo.GrantInfo;
import io.locker.api.LockInfo.Holder;
import io.locker.api.LockInfo.Share;
import io.locker.api.LockInfo.Waiter;
import io.locker.api.LockName;
import io.locker.protocol.DecodedRecord;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockAttachment;
import io.locker.statemachine.LockView;
import io.locker.tableclient.ServiceMessageTranslator;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates {@link LockInfo} snapshots from the internal state of a lock. */
public final class LockInfoFactory {
    private LockInfoFactory() {}

    /** Returns an empty snapshot for a lock whose state is unknown. */
    public static LockInfo unknown(LockName name) {
        return new LockInfo(name, 0, List.of(), List.of(), Optional.empty(), false, false);
    }

    /** Omits holders whose release is in the inbox and grants nothing, because no client hurries to apply it. */
    static LockInfo of(DecodedRecord decoded) {
        Set<ClaimId> remaining = holderIds(decoded.coming());
        boolean handsOver = !holderIds(decoded.written()).containsAll(remaining);
        return of(
                new Views(decoded.written(), decoded.coming(), decoded.record().now()),
                grant -> handsOver || remaining.contains(grant.claim().id()));
    }

    private static Set<ClaimId> holderIds(LockView lock) {
        Set<ClaimId> ids = new HashSet<>();
        lock.grants().forEach(grant -> ids.add(grant.claim().id()));
        lock.lingering().forEach(lingering -> ids.add(lingering.grant().claim().id()));
        return ids;
    }

    /** Takes the holders from one view of a table's lock and the waiters from another, at a time in microseconds. */
    public static LockInfo of(LockView written, LockView coming, long now) {
        return of(new Views(written, coming, now), grant -> true);
    }

    /** Returns the lock in a service's response. */
    public static LockInfo of(LockName name, LockInspected inspected) {
        LockView lock = ServiceMessageTranslator.lock(name, inspected);
        return truncatedAs(inspected, of(lock, lock, inspected.now()));
    }

    /** Does the same, and records the breaks that the response shows. */
    static LockInfo of(LockName name, LockInspected inspected, RecentBreaks breaks) {
        LockView lock = ServiceMessageTranslator.lock(name, inspected);
        breaks.addNotesOf(lock);
        return truncatedAs(inspected, of(lock, lock, inspected.now()));
    }

    /** Returns the other claims in a service's response. */
    static LockInfo without(ClaimId own, LockName name, LockInspected inspected) {
        return truncatedAs(inspected, without(own, ServiceMessageTranslator.lock(name, inspected), inspected.now()));
    }

    private static LockInfo truncatedAs(LockInspected inspected, LockInfo info) {
        return new LockInfo(
                info.name(),
                info.limit(),
                info.holders(),
                info.waiters(),
                info.value(),
                info.isElection(),
                inspected.isTruncated());
    }

    /** Returns the other claims in a record that was read some nanoseconds ago, with ages adjusted to the present. */
    static LockInfo without(ClaimId own, DecodedRecord decoded, long nanosAgo) {
        long readAt = decoded.record().now();
        return of(
                new Views(decoded.written(), decoded.coming(), readAt == 0 ? 0 : readAt + nanosAgo / 1_000),
                grant -> !grant.claim().id().equals(own));
    }

    /** Returns the other claims, as {@link #of(LockView, LockView, long)} shows them. */
    static LockInfo without(ClaimId own, LockView lock, long now) {
        return of(new Views(lock, lock, now), grant -> !grant.claim().id().equals(own));
    }

    /** Returns a snapshot with the given claim as the only holder, based on a snapshot that omits that claim. */
    public static LockInfo with(Claim own, FencingToken token, LockInfo others) {
        Holder holder = holder(own, new GrantInfo(token, Optional.empty(), false, false));
        return new LockInfo(
                others.name(),
                others.limit(),
                List.of(holder),
                others.waiters(),
                others.value(),
                others.isElection(),
                others.isTruncated());
    }

    private record Views(LockView written, LockView coming, long now) {}

    private static LockInfo of(Views views, Predicate<Grant> shown) {
        LockView written = views.written;
        LockView coming = views.coming;
        long now = views.now;
        List<Holder> holders = new ArrayList<>();
        written.grants().stream()
                .filter(shown)
                .forEach(grant -> holders.add(holder(
                        grant.claim(),
                        new GrantInfo(
                                new FencingToken(grant.token()), since(now, grant.since()), false, grant.isKept()))));
        for (Grant.LingeringGrant lingering : written.lingering()) {
            if (lingering.until() > now) {
                GrantInfo grant = new GrantInfo(
                        new FencingToken(lingering.grant().token()),
                        since(now, lingering.grant().since()),
                        true,
                        false);
                holders.add(holder(lingering.grant().claim(), grant));
            }
        }
        List<Waiter> waiters =
                coming.queue().stream().map(LockInfoFactory::waiter).toList();
        int limit = Math.max(written.limit(), coming.limit());
        return new LockInfo(
                written.name(),
                limit,
                holders,
                waiters,
                attached(written.attached().orElse(null), now),
                hasCandidate(written) || hasCandidate(coming),
                false);
    }

    private static boolean hasCandidate(LockView lock) {
        return lock.grants().stream().anyMatch(grant -> grant.claim().origin().isCandidate())
                || lock.queue().stream().anyMatch(claim -> claim.origin().isCandidate());
    }

    public static Optional<AttachedValue> attached(@Nullable LockAttachment attached, long now) {
        return attached != null && (attached.until() == 0 || attached.until() > now)
                ? Optional.of(new AttachedValue(attached.text(), age(now, attached)))
                : Optional.empty();
    }

    private static Duration age(long now, LockAttachment value) {
        return since(now, value.at()).orElse(Duration.ZERO);
    }

    private static Holder holder(Claim claim, GrantInfo grant) {
        return new Holder(
                claim.origin().holder(), claim.id().session(), claim.origin().purpose(), share(claim), grant);
    }

    private static Waiter waiter(Claim claim) {
        return new Waiter(
                claim.origin().holder(), claim.id().session(), claim.origin().purpose(), share(claim));
    }

    private static Share share(Claim claim) {
        return new Share(claim.demand().mode(), claim.demand().permits());
    }

    private static Optional<Duration> since(long now, long micros) {
        return now == 0 || micros == 0
                ? Optional.empty()
                : Optional.of(Duration.of(Math.max(0, now - micros), ChronoUnit.MICROS));
    }
}
