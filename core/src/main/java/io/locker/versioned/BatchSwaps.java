package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.BatchingStore.Outcome;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.spi.VersionedStore.Item;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.versioned.LockRecords.Change;
import io.locker.versioned.LockWriter.SharedWrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Sends many swaps of one caller to a {@link BulkWriteStore}. This class is thread-safe.
 *
 * <p>One request carries the writes that the cache justifies. The locks that it did not write are then read together,
 * and those that allow their swap get a second request. No other caller's write shares these requests.
 *
 * <p>A swap is left out if it wakes a session, or if its {@link Contention} has a rule for it.
 */
final class BatchSwaps {
    /** The characters that the size of a batch allows for each value. */
    private static final int USUAL_VALUE = 1_024;

    private final StoreClient client;
    private final StoreTime time;
    private final VersionCache cache;
    private final FreeLocks freeLocks;
    private final LockRecords records;
    private final LockWriter writer;

    private record Member(int position, LockName name, String key, Change change, Contention contention) {}

    private record Planned(Member member, SharedWrite write) {}

    BatchSwaps(StoreClient client, StoreTime time, VersionCache cache, FreeLocks freeLocks, LockRecords records) {
        this.client = client;
        this.time = time;
        this.cache = cache;
        this.freeLocks = freeLocks;
        this.records = records;
        writer = records.writer();
    }

    int maxBatch() {
        return client.timing().waits() && client.acceptsBulkWrites()
                ? Math.min(SharedWrites.MAX_WRITES, maxCharacters() / USUAL_VALUE)
                : 1;
    }

    private int maxCharacters() {
        return client.store().maxValueBytes() / SharedWrites.BYTES_PER_CHARACTER;
    }

    /** Acts as {@link BatchingStore#writeAll}. The predicate tells whether a release needs no flush. */
    List<Outcome> writeAll(List<BatchingStore.Write> writes, Predicate<UncontendedRelease> checkLater) {
        Call call = new Call(writes.size());
        if (maxBatch() == 1) {
            return call.outcomes;
        }
        return writer.calls().run(() -> {
            try {
                time.refresh(call.deadline);
                for (int i = 0; i < writes.size(); i++) {
                    BatchingStore.Write write = writes.get(i);
                    UncontendedRelease release = write.release();
                    boolean flush = release == null || !checkLater.test(release);
                    call.admit(i, write.swap().name(), records.changeOf(write.swap(), flush));
                }
                call.run();
                return call.outcomes;
            } finally {
                call.members.forEach(member -> member.contention.end());
            }
        });
    }

    /** The state of one call. */
    private final class Call {
        private final Deadline deadline = client.newDeadline();
        private final List<Member> members = new ArrayList<>();
        private final List<Outcome> outcomes;

        /** The writes of the next request, and the characters of their values. */
        private final List<Planned> planned = new ArrayList<>();

        private long characters;

        Call(int writes) {
            outcomes = new ArrayList<>(Collections.nCopies(writes, Outcome.LEFT_OUT));
        }

        /** A document with an attached value needs a more precise time than a batch has. */
        void admit(int position, LockName name, Change change) {
            String document = change.document();
            if (!change.wake().isEmpty() || (document != null && LockDocumentCodec.hasValue(document))) {
                return;
            }
            String key = Keys.ofLock(name.value());
            Contention contention = records.contentions().forWriting(key);
            if (contention.isQuiet()) {
                members.add(new Member(position, name, key, change, contention));
                contention.begin(change.purpose(), deadline);
            }
        }

        void run() {
            List<Member> unwritten = new ArrayList<>();
            for (Member member : members) {
                if (!member.contention.isKnockCheckDue(member.change.purpose())
                        && !plan(member, cache.get(member.key))) {
                    unwritten.add(member);
                }
            }
            unwritten.addAll(send());
            if (!unwritten.isEmpty()) {
                readAndPlan(unwritten);
                try {
                    send();
                } catch (LockException e) {
                    // These writes have changed nothing, and are left out.
                }
            }
            freeLocks.deleteExcess(deadline);
        }

        /** Adds a write to the next request if it fits. Returns false if the value does not allow the swap. */
        private boolean plan(Member member, KnownLock known) {
            LockValue next = member.change.apply().apply(known.value());
            if (next == null) {
                return false;
            }
            long size =
                    next.length() + LockValue.MAX_OVERHEAD * (1L + next.inbox().size());
            if (characters + size <= maxCharacters()
                    && !(next.isFree() && known.value().isFree())) {
                SharedWrite write = writer.forBatch(member.change.edit(member.key, next), known, deadline);
                if (write != null) {
                    planned.add(new Planned(member, write));
                    characters += size;
                }
            }
            return true;
        }

        /** Sends the planned writes, and returns the refused and skipped ones. Throws only if it changed no lock. */
        private List<Member> send() {
            List<Planned> sent = List.copyOf(planned);
            planned.clear();
            characters = 0;
            List<Member> unwritten = new ArrayList<>();
            List<Result> results = sent.isEmpty() ? List.of() : resultsOf(sent);
            for (int i = 0; i < results.size(); i++) {
                Member member = sent.get(i).member;
                Result result = results.get(i);
                KnownLock written = writer.onResult(sent.get(i).write, result);
                if (written == null && result.outcome() == BulkWriteStore.Outcome.UNKNOWN) {
                    outcomes.set(member.position, Outcome.failed(SharedWrites.unknown(result)));
                } else if (written == null) {
                    unwritten.add(member);
                } else if (result.outcome() == BulkWriteStore.Outcome.WRITTEN) {
                    member.contention.won(member.change.purpose(), deadline);
                    SwapResult applied = new SwapResult(true, written.value().toRecord(time.earliest()));
                    outcomes.set(member.position, Outcome.of(applied));
                }
            }
            return unwritten;
        }

        private List<Result> resultsOf(List<Planned> sent) {
            try {
                return client.writeTogether(
                        sent.stream().map(each -> each.write.write()).toList(), deadline);
            } catch (OutcomeUnknownException e) {
                return Collections.nCopies(sent.size(), new Result(BulkWriteStore.Outcome.UNKNOWN, "", e));
            }
        }

        /** After a failure, the remaining swaps are left out, so that each reports its own. */
        private void readAndPlan(List<Member> unwritten) {
            Set<String> keys = unwritten.stream().map(Member::key).collect(Collectors.toSet());
            try {
                Map<String, Optional<Item>> found =
                        keys.size() < client.store().minBatch() ? Map.of() : client.getAll(keys, deadline);
                for (Member member : unwritten) {
                    String key = member.key;
                    KnownLock known =
                            records.onRead(key, found.containsKey(key) ? found.get(key) : client.get(key, deadline));
                    if (!plan(member, known)) {
                        LockRecord record = records.recordOf(member.name, known.value(), deadline);
                        outcomes.set(member.position, Outcome.of(new SwapResult(false, record)));
                    }
                }
            } catch (LockException e) {
                // A read changes nothing.
            }
        }
    }
}
