package io.locker.ui.web;

import io.locker.ui.model.ClientSummary;
import io.locker.ui.model.JobStatus;
import io.locker.ui.model.ObservedLock;
import io.locker.ui.model.PrefixGroup;
import io.locker.ui.model.Since;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The columns by which a list can be sorted. The server sorts, because the page has only a part of a list.
 *
 * @param orders the ascending order of each column
 */
record Columns<T>(Map<String, Comparator<T>> orders) {
    static final Columns<ObservedLock> LOCKS = new Columns<>(Map.of(
            "name", Comparator.comparing(ObservedLock::name),
            "holder",
                    Comparator.comparing(lock -> holder(lock)
                            .map(first -> first.who().client().name())
                            .orElse("")),
            "held", byAge(lock -> holder(lock).map(ObservedLock.Holder::since)),
            "queue", Comparator.comparingInt(lock -> lock.waiters().size()),
            "wait", byAge(ObservedLock::longestWait)));

    static final Columns<PrefixGroup> GROUPS = new Columns<>(Map.of(
            "name", Comparator.comparing(PrefixGroup::name),
            "locks", Comparator.comparingInt(group -> group.locks().size()),
            "queue", Comparator.comparingInt(PrefixGroup::waiters),
            "wait", byAge(PrefixGroup::longestWait)));

    static final Columns<ClientSummary> CLIENTS = new Columns<>(Map.of(
            "name", Comparator.comparing(client -> client.client().name()),
            "liveness", Comparator.comparing(client -> client.liveness().name()),
            "holds", Comparator.comparingInt(client -> client.holds().size()),
            "waits", Comparator.comparingInt(client -> client.waitsFor().size()),
            "wait", byAge(ClientSummary::longestWait)));

    static final Columns<JobStatus> JOBS = new Columns<>(Map.of(
            "name",
            Comparator.comparing(job -> job.history().job()),
            "state",
            Comparator.comparing(JobStatus::state),
            "run",
            byAge(job -> job.history().runs().stream().findFirst().map(job::endOf)),
            "success",
            byAge(job -> job.history().lastSuccess().map(job::endOf))));

    static <T> Columns<T> none() {
        return new Columns<>(Map.of());
    }

    private static Optional<ObservedLock.Holder> holder(ObservedLock lock) {
        return lock.holders().isEmpty()
                ? Optional.empty()
                : Optional.of(lock.holders().getFirst());
    }

    /** A row without an age counts as the youngest. */
    private static <T> Comparator<T> byAge(Function<T, Optional<Since>> start) {
        return Comparator.comparing(
                row -> start.apply(row).orElse(null), Comparator.nullsFirst(Comparator.<Since>reverseOrder()));
    }

    /** Sorts by a column, in descending order if a minus sign precedes it. Equal rows keep their order. */
    List<T> sort(List<T> rows, String column) {
        if (column.isEmpty()) {
            return rows;
        }
        boolean descending = column.startsWith("-");
        Comparator<T> order = orders.get(descending ? column.substring(1) : column);
        if (order == null) {
            throw RefusedException.badRequest("The list cannot be sorted by this column. sort=" + column + " columns="
                    + String.join(",", new TreeSet<>(orders.keySet())));
        }
        return rows.stream().sorted(descending ? order.reversed() : order).toList();
    }
}
