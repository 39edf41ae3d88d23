package io.locker.testsupport.sim.table;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.statemachine.Claim;
import io.locker.tableclient.LogParticipant;
import io.locker.tableclient.LogParticipant.Answer;
import io.locker.tableclient.ReplicaIoRequest;
import io.locker.tableclient.ReplicaIoRequest.Follow;
import io.locker.tableclient.ReplicaIoRequest.LoadSnapshot;
import io.locker.tableclient.ReplicaIoRequest.SaveSnapshot;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimProcess;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One process that follows the log: the participant that runs in production, its sessions, and its callers. */
final class LogClientProcess extends TableClientProcess {
    private final LogWorld world;
    private final SimProcess host;
    private final NetworkLink link;
    private final LogClientBugs bugs;
    private final LogParticipant machine;
    private @Nullable Delivery delivery;

    LogClientProcess(LogWorld world, int number, SimProcess host, NetworkLink link) {
        super(world, number, host, link);
        this.world = world;
        this.host = host;
        this.link = link;
        bugs = new LogClientBugs(world.scenario().bugs(), dice.split());
        int snapshotEvery = world.scenario().size().snapshotEvery();
        ParticipantSettings usual = ParticipantSettings.of("p" + number);
        ParticipantSettings settings =
                new ParticipantSettings(usual.writer(), usual.limits(), snapshotEvery, usual.slot(), usual.pace());
        machine = new LogParticipant(settings, host.clock().now());
    }

    @Override
    void hand(LockName name, LockOperation operation) {
        machine.want(name, operation, now());
    }

    @Override
    public void readWaitingWork(LockName name, Consumer<List<Claim>> found) {
        found.accept(machine.waitingWork(name));
    }

    @Override
    long put(BackendRequest request) {
        return machine.ask(request);
    }

    @Override
    boolean abandon(long ticket) {
        return machine.abandon(ticket);
    }

    @Override
    void end(String session) {
        machine.sessionEnded(session, name -> TableWorld.ended());
    }

    @Override
    List<ClaimUpdate> updates() {
        return machine.updates();
    }

    @Override
    void handOnAnswers() {
        for (Answer answer : machine.answers()) {
            answered(answer.ticket(), answer.seen());
        }
    }

    @Override
    long machineDue() {
        return machine.due(now());
    }

    @Override
    void act() {
        for (ReplicaIoRequest task = machine.nextTask(true, now());
                task != null;
                task = machine.nextTask(true, now())) {
            run(task);
        }
        String text = machine.nextAppend(now());
        if (text != null) {
            append(text);
        }
        if (machine.stopped() != null) {
            throw new Violation(
                    CheckedProperty.REPLICAS,
                    "A process has stopped participating in the log. why=" + machine.stopped());
        }
    }

    /** One call of the log: it may not arrive, and nobody may hear what came of it. */
    private final class Call {
        private boolean over;

        void send(Runnable there, Runnable back, Failing failing) {
            long out = link.fate(true);
            if (out != NetworkLink.NEVER) {
                world.timeline().after(out, () -> {
                    there.run();
                    long in = link.fate(false);
                    if (in != NetworkLink.NEVER) {
                        host.after(in, () -> end(back));
                    }
                });
            }
            host.after(
                    world.scenario().times().timeout(),
                    () -> end(() -> failing.failed(
                            out == NetworkLink.NEVER && dice.chance(500)
                                    ? TableWorld.UNAVAILABLE.why()
                                    : TableWorld.UNKNOWN.why())));
        }

        private void end(Runnable act) {
            if (!over) {
                over = true;
                act.run();
                pump();
            }
        }
    }

    /** Takes that a call failed. */
    private interface Failing {
        void failed(LockException why);
    }

    private void append(String asked) {
        String text = bugs.sent(asked);
        trace.detail("process appends", number(), text);
        long[] index = {0};
        new Call()
                .send(
                        () -> {
                            index[0] = world.append(text);
                            if (!world.isHealed() && dice.chance(20)) {
                                long late = dice.between(
                                        0, 2 * world.scenario().times().lease());
                                world.timeline().after(late, () -> world.append(text));
                            }
                        },
                        () -> machine.appended(index[0], now()),
                        why -> machine.appendFailed(why, now()));
    }

    private void run(ReplicaIoRequest task) {
        trace.detail(
                "process does",
                number(),
                task instanceof SaveSnapshot save ? save.snapshot().index() : task);
        switch (task) {
            case LoadSnapshot _ -> load();
            case Follow(long from) -> follow(from);
            case SaveSnapshot(Snapshot snapshot) -> save(snapshot);
        }
    }

    private void load() {
        delivery = null;
        List<Snapshot> found = new ArrayList<>();
        new Call()
                .send(
                        () -> world.journal().newest().ifPresent(found::add),
                        () -> machine.loaded(
                                found.stream().findFirst().map(bugs::restored),
                                world.journal().madeAt(),
                                now()),
                        why -> machine.taskFailed(why, now()));
    }

    private void follow(long from) {
        boolean[] there = {false};
        Delivery begun = new Delivery(from);
        bugs.rejoins(from);
        new Call()
                .send(
                        () -> {
                            there[0] = !begun.cancelled && world.journal().has(from);
                            delivery = there[0] ? begun : delivery;
                            begun.next();
                        },
                        () -> {
                            if (there[0]) {
                                machine.followed();
                            } else {
                                machine.taskFailed(TableWorld.UNAVAILABLE.why(), now());
                            }
                        },
                        why -> {
                            begun.cancelled = true;
                            delivery = null;
                            machine.taskFailed(why, now());
                        });
    }

    private void save(Snapshot snapshot) {
        new Call().send(() -> world.journal().save(snapshot), machine::saved, why -> machine.taskFailed(why, now()));
    }

    /** What the log sends to this process, in order. */
    private final class Delivery {
        private final List<Entry> arrived = new ArrayList<>();
        private boolean cancelled;
        private long next;
        private long lastAt;

        Delivery(long from) {
            next = from;
        }

        /** Sends what is there. */
        void next() {
            Entry entry = delivery == this ? world.journal().entry(next) : null;
            while (entry != null) {
                next++;
                Entry sent = entry;
                long fate = link.fate(false);
                if (fate == NetworkLink.NEVER) {
                    host.after(world.scenario().times().timeout(), () -> ended(this));
                    delivery = null;
                    return;
                }
                lastAt = Math.max(lastAt, world.timeline().now() + fate);
                world.timeline().at(lastAt, () -> {
                    arrived.add(sent);
                    host.run(this::take);
                });
                entry = world.journal().entry(next);
            }
        }

        private void take() {
            Entry entry = arrived.remove(0);
            if (delivery == this) {
                trace.detail("process sees", number(), entry.index());
                machine.onEntry(bugs.delivered(entry), now());
                world.compare(machine);
                pump();
            }
        }
    }

    /** The log has grown. */
    void grown() {
        Delivery present = delivery;
        if (present != null) {
            present.next();
        }
    }

    private void ended(Delivery over) {
        if (delivery == null || delivery == over) {
            delivery = null;
            machine.unfollowed(now());
            pump();
        }
    }

    /** The connection ends, and with it the delivery. */
    void disconnect() {
        if (world.has(PlantedBug.LOSS_OF_TAIL_UNTOLD)) {
            return;
        }
        Delivery present = delivery;
        delivery = null;
        if (present != null) {
            host.run(() -> ended(present));
        }
    }

    @Override
    void cut(boolean out, boolean in) {
        super.cut(out, in);
        if (in) {
            disconnect();
        }
    }

    @Override
    void prepareToClose() {
        machine.read(); // whoever has not wanted anything yet looks at the log now, and finds the dead
    }

    @Override
    public String toString() {
        return super.toString() + " progress=" + machine.progress();
    }
}
