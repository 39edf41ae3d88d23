package io.locker.tableclient;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.tableclient.LogParticipant.Answer;
import io.locker.tableclient.ReplicaIoRequest.Follow;
import io.locker.tableclient.ReplicaIoRequest.LoadSnapshot;
import io.locker.tableclient.ReplicaIoRequest.SaveSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A log in a list and those who follow it, step by step, with a clock that is set. */
final class ParticipantFixture {
    static final LockName LOCK = new LockName("orders/42");
    static final Duration LEASE = Duration.ofSeconds(1);
    static final int SNAPSHOT_EVERY = 10;

    final List<Entry> entries = new ArrayList<>();
    final List<Participant> all = new ArrayList<>();

    @Nullable
    Snapshot newest;

    long epoch;
    long madeAt = 1_000;
    long now = 1_000_000_000;

    Participant join(String name) {
        Participant joined = new Participant(name);
        all.add(joined);
        return joined;
    }

    /** Lets everybody do what there is to do, until there is nothing. */
    void settle() {
        boolean busy = true;
        while (busy) {
            busy = false;
            for (Participant each : all) {
                busy |= each.step();
            }
        }
    }

    /** Lets time pass, a little at a time. */
    void pass(Duration span) {
        long end = now + span.toNanos();
        while (now < end) {
            now = Math.min(end, now + 10_000_000);
            settle();
        }
    }

    void write(String text) {
        entries.add(new Entry(entries.size() + 1L, now / 1_000, epoch, text));
    }

    /** One of those who follow the log. */
    final class Participant {
        final LogParticipant participant;
        final List<ClaimUpdate> updates = new ArrayList<>();
        final List<Answer> answers = new ArrayList<>();
        final List<String> appended = new ArrayList<>();
        boolean deaf;

        /** If set, the log rejects every append with this error. */
        @Nullable
        LockException rejection;
        /** How many of its next appends are taken by the log and reported as unknown. */
        int unknown;

        private int next;
        private long claims;

        private Participant(String name) {
            ParticipantSettings usual = ParticipantSettings.of(name);
            ParticipantSettings settings =
                    new ParticipantSettings(usual.writer(), usual.limits(), SNAPSHOT_EVERY, usual.slot(), usual.pace());
            participant = new LogParticipant(settings, now);
        }

        boolean step() {
            boolean busy = false;
            for (ReplicaIoRequest task = participant.nextTask(true, now);
                    task != null;
                    task = participant.nextTask(true, now)) {
                run(task);
                busy = true;
            }
            String text = participant.nextAppend(now);
            if (text != null) {
                append(text);
                busy = true;
            }
            while (!deaf && next > 0 && next <= entries.size()) {
                next++;
                participant.onEntry(entries.get(next - 2), now);
                busy = true;
            }
            updates.addAll(participant.updates());
            answers.addAll(participant.answers());
            return busy;
        }

        private void append(String text) {
            appended.add(text);
            if (rejection != null) {
                participant.appendFailed(rejection, now);
                return;
            }
            write(text);
            if (unknown > 0) {
                unknown--;
                participant.appendFailed(new OutcomeUnknownException("Nobody answered.", null), now);
            } else {
                participant.appended(entries.size(), now);
            }
        }

        private void run(ReplicaIoRequest task) {
            if (task instanceof LoadSnapshot) {
                next = 0;
                participant.loaded(Optional.ofNullable(newest), madeAt, now);
            } else if (task instanceof Follow follow) {
                next = (int) follow.from();
                participant.followed();
            } else {
                newest = ((SaveSnapshot) task).snapshot();
                participant.saved();
            }
        }

        void disconnect() {
            next = 0;
            participant.unfollowed(now);
        }

        /** Opens a session, and waits until it is open. */
        void open(String session) {
            participant.ask(new BackendRequest.OpenSession(new NewSession(session, LEASE, "")));
            settle();
        }

        void beat(String session) {
            participant.ask(new BackendRequest.Heartbeat(session, Duration.ofSeconds(5)));
            settle();
        }

        ClaimId acquire(String session) {
            claims++;
            ClaimId id = new ClaimId(session, claims);
            Claim claim = Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE);
            participant.want(LOCK, new LockOperation.Acquire(claim, LockOperation.WaitMode.TICKET), now);
            return id;
        }

        /** The token that a claim was given; 0 if it was given none. */
        long token(ClaimId claim) {
            return updates.stream()
                    .filter(each ->
                            each instanceof ClaimUpdate.Granted && each.id().equals(claim))
                    .mapToLong(each -> ((ClaimUpdate.Granted) each).grant().token())
                    .findFirst()
                    .orElse(0);
        }

        boolean lastAnswer() {
            BackendResponse response = answers.get(answers.size() - 1).seen();
            return response instanceof BackendResponse.Alive alive && alive.alive();
        }
    }
}
