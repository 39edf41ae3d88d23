package io.locker.testkit.fault;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceMessage;
import io.locker.spi.Capabilities;
import io.locker.statemachine.Command;
import io.locker.testkit.fault.FaultyCalls.CallType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A wrapper around one client's lock service that lets a test inject faults. */
public final class FaultyService implements ServiceConnector {
    private final ServiceConnector inner;
    private final FaultyCalls gate;
    private final List<FaultyConnection> connections = new CopyOnWriteArrayList<>();

    /**
     * Creates a wrapper around a service.
     *
     * @param inner the service, opened for one client
     * @param time the client's clock, which is paused together with the client
     */
    public FaultyService(ServiceConnector inner, PausableTime time) {
        this.inner = inner;
        gate = new FaultyCalls(time);
        gate.onCut(() -> connections.forEach(connection -> connection.end("The test disconnected the client.")));
    }

    /**
     * Returns the client's fault injector.
     *
     * @return the same instance on every call
     */
    public ClientFaultInjector faults() {
        return gate;
    }

    @Override
    public ServiceConnection connect(ServiceListener listener) {
        return gate.pass(CallType.OTHER, () -> {
            FaultyConnection gated = new FaultyConnection(listener);
            connections.add(gated);
            gated.begin(inner.connect(gated));
            return gated;
        });
    }

    @Override
    public Capabilities capabilities() {
        return inner.capabilities();
    }

    @Override
    public void close() {
        inner.close();
    }

    /** What is about a claim is a write. */
    private static CallType kind(ServiceCall call) {
        return switch (call) {
            case ServiceCall.InspectLock _ -> CallType.READ;
            case ServiceCall.ExecuteCommand carry ->
                switch (carry.command()) {
                    case Command.Heartbeat _ -> CallType.BEAT;
                    case Command.ClientCommand _, Command.BreakHolds _ -> CallType.WRITE;
                    case Command.OpenSession _,
                            Command.CloseSession _,
                            Command.ExpireSession _,
                            Command.NewTerm _,
                            Command.Tick _,
                            Command.RaiseTokens _ -> CallType.OTHER;
                };
            case ServiceCall.ResumeSession _, ServiceCall.ListNames _ -> CallType.OTHER;
        };
    }

    /** A connection that the test can end without the service knowing. */
    private final class FaultyConnection implements ServiceConnection, ServiceListener {
        private final ServiceListener listener;
        private final Object calling = new Object();
        private @Nullable ServiceConnection connection;
        private boolean over;

        FaultyConnection(ServiceListener listener) {
            this.listener = listener;
        }

        void begin(ServiceConnection opened) {
            synchronized (calling) {
                connection = opened;
            }
        }

        @Override
        public void send(List<ServiceCall> calls) {
            for (int i = 0; i < calls.size(); i++) {
                CallType kind = kind(calls.get(i));
                try {
                    gate.enter(kind);
                } catch (BackendUnavailableException e) {
                    if (kind == CallType.BEAT) {
                        heardNow(List.of(new ServiceMessage.Failed(calls.get(i).id(), e)));
                        continue;
                    }
                    end(String.valueOf(e.getMessage()));
                }
                if (!pass(kind, calls.subList(i, calls.size()))) {
                    return;
                }
            }
        }

        /** Sends the first of some calls; false if nothing more can be sent. */
        private boolean pass(CallType kind, List<ServiceCall> calls) {
            synchronized (calling) {
                ServiceConnection open = connection;
                if (over || open == null) {
                    return false;
                }
                if (kind == CallType.WRITE && gate.takesLate()) {
                    List<ServiceCall> late = List.copyOf(calls);
                    gate.later(() -> {
                        open.send(late);
                        return true;
                    });
                    over("The test delayed the calls.");
                    return false;
                }
                open.send(List.of(calls.getFirst()));
                if (gate.losesReply(kind)) {
                    over("The test dropped the response.");
                    return false;
                }
                return true;
            }
        }

        /** Only while calling. The connection itself stays open, for what is late. */
        private void over(String why) {
            over = true;
            connections.remove(this);
            listener.ended(new BackendUnavailableException(why, null));
        }

        void end(String why) {
            synchronized (calling) {
                if (!over) {
                    over(why);
                }
            }
        }

        @Override
        public void heard(List<ServiceMessage> words) {
            gate.deliver();
            heardNow(words);
        }

        private void heardNow(List<ServiceMessage> words) {
            synchronized (calling) {
                if (!over) {
                    listener.heard(words);
                }
            }
        }

        @Override
        public void ended(BackendUnavailableException why) {
            end(String.valueOf(why.getMessage()));
        }

        @Override
        public void close() {
            ServiceConnection open;
            synchronized (calling) {
                over = true;
                connections.remove(this);
                open = connection;
            }
            if (open != null) {
                open.close();
            }
        }
    }
}
