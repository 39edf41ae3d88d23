package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.api.JobInfo;
import io.locker.api.JobScheduleInfo;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobReader;
import io.locker.spi.Capability;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.lang.Nullable;

/**
 * The actuator endpoint {@code locks}, which shows the holders and waiters of all processes, and their jobs. Names are
 * parameters and not path segments, since they may contain slashes. Boot 3 recognizes an optional parameter only by
 * Spring's own {@link Nullable}.
 */
@Endpoint(id = "locks", defaultAccess = Access.READ_ONLY)
@org.jetbrains.annotations.ApiStatus.Internal
public final class LocksEndpoint {
    private static final int PAGE = 100;

    private final Locker locker;

    LocksEndpoint(Locker locker) {
        this.locker = locker;
    }

    /**
     * Lists up to 100 locks, and the jobs whose histories are among them. A full page includes {@code next}; pass it as
     * {@code after} to get the following page. The first page also lists the candidates of this process.
     */
    @ReadOperation
    public Map<String, Object> locks(@Nullable String prefix, @Nullable String after) {
        List<LockName> names = locker.names(Objects.toString(prefix, ""), Objects.toString(after, ""), PAGE);
        Map<String, Object> page = new LinkedHashMap<>();
        List<LockInfo> locks = locker.inspectAll(names);
        page.put("locks", locks.stream().map(LocksEndpoint::describe).toList());
        JobReader reader = new JobReader(locker::statusOf, locker.capabilities().has(Capability.STORE_TIME));
        List<Map<String, Object>> jobs = reader.jobsIn(locks).values().stream()
                .sorted(Comparator.comparing(JobHistory::job))
                .map(history -> job(history.info(), history.status().info()))
                .toList();
        if (!jobs.isEmpty()) {
            page.put("jobs", jobs);
        }
        if (Objects.toString(after, "").isEmpty()) {
            CandidateDetails.addTo(page, locker, Objects.toString(prefix, ""));
        }
        if (names.size() == PAGE) {
            page.put("next", names.get(PAGE - 1).value());
        }
        return page;
    }

    /** Breaks a lock by force, and returns its previous state. */
    @DeleteOperation
    public Map<String, Object> breakLock(String name, String reason) {
        try {
            return describe(locker.lock(name).breakHolds(reason));
        } catch (IllegalArgumentException e) {
            throw new InvalidEndpointRequestException(e.getMessage(), e.getMessage(), e);
        }
    }

    private static Map<String, Object> describe(LockInfo lock) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", lock.name().value());
        fields.put("holders", lock.holders().stream().map(LocksEndpoint::grant).toList());
        fields.put(
                "waiters",
                lock.waiters().stream()
                        .map(waiter -> claim(waiter.holder(), waiter.purpose(), waiter.share()))
                        .toList());
        return fields;
    }

    private static Map<String, Object> job(JobInfo job, JobScheduleInfo schedule) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", job.name().value());
        fields.put("state", job.state().label());
        schedule.nextTick().ifPresent(tick -> fields.put("nextTick", tick.toString()));
        fields.put("missedCount", schedule.missedCount());
        schedule.pause()
                .ifPresent(pause -> fields.put(
                        "paused", Map.of("by", pause.by(), "at", pause.at().toString())));
        fields.put("runs", job.runs().stream().map(LocksEndpoint::run).toList());
        return fields;
    }

    private static Map<String, Object> run(JobInfo.Run run) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("holder", run.holder());
        fields.put("state", run.state().label());
        fields.put("startedAt", run.startedAt().toString());
        fields.put("durationMillis", run.duration().toMillis());
        run.failure().ifPresent(failure -> fields.put("failure", failure));
        return fields;
    }

    private static Map<String, Object> grant(LockInfo.Holder holder) {
        Map<String, Object> fields = claim(holder.holder(), holder.purpose(), holder.share());
        fields.put("token", holder.token().toString()); // JavaScript would round the number
        holder.heldFor().ifPresent(held -> fields.put("heldMillis", held.toMillis()));
        fields.put("released", holder.grant().released());
        fields.put("kept", holder.isKept());
        return fields;
    }

    private static Map<String, Object> claim(String holder, String purpose, LockInfo.Share share) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("holder", holder);
        fields.put("purpose", purpose);
        fields.put("mode", share.mode().name());
        return fields;
    }
}
