package io.locker.server.remote;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.server.grpc.EndpointLimits;
import io.locker.server.grpc.GrpcEndpoint;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceCall.ExecuteCommand;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Grant;
import io.locker.statemachine.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Measures the cost of the transport: the round trips per second over one connection to a core that responds
 * immediately. Run it manually as {@code RemoteConnectionBenchmark [ROUNDS]}.
 */
final class RemoteConnectionBenchmark {
    private static final String SESSION = "6f1c2c1e-52a4-4be4-a4a9-7a4f0b0d8d11";
    private static final int[] OUTSTANDING = {1, 64, 1_024};
    private static final long ROUND_NANOS = 3_000_000_000L;

    private RemoteConnectionBenchmark() {}

    /** Measures, and prints a line for each number of calls outstanding. */
    public static void main(String[] arguments) throws InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        ScriptedServer core = new ScriptedServer();
        core.answer(RemoteConnectionBenchmark::granted);
        GrpcEndpoint endpoint = core.serve(0, EndpointLimits.defaults());
        try (ServiceConnector service = RemoteTestSupport.open(RemoteTestSupport.at(endpoint.port()))) {
            for (int round = 0; round < rounds; round++) {
                for (int outstanding : OUTSTANDING) {
                    System.out.println(new Round(outstanding).run(service));
                    core.guests().forEach(guest -> guest.heard().clear());
                }
            }
        }
        endpoint.close();
    }

    private static ServiceMessage granted(ServiceCall call) {
        Claim claim = ((Command.Acquire) ((ExecuteCommand) call).command()).claim();
        return new ServiceMessage.CommandExecuted(
                call.id(),
                new Reply.Granted(new Grant(claim, 1_764_000_000_000_000_000L + call.id(), 1_764_000_000_000_000L)),
                new LockDetails(0, call.id(), null, 1_764_000_000_000_000L));
    }

    private static ServiceCall acquire(long id) {
        ClaimId claim = new ClaimId(SESSION, id);
        return new ExecuteCommand(
                id,
                new Command.Acquire(
                        new RequestId(SESSION, id, id - 1),
                        new LockName("orders/" + id % 100_000),
                        Claim.of(claim, Demand.exclusive(), new ClaimOrigin("web-2:811", "", "")),
                        true));
    }

    /** One timed round with a fixed number of outstanding calls. */
    private static final class Round implements ServiceConnector.ServiceListener {
        private final int outstanding;
        private final long[] sentAt;
        private final long[] took = new long[4_000_000];
        private final CountDownLatch over = new CountDownLatch(1);
        private ServiceConnector.ServiceConnection connection = new Nothing();
        private int answered;
        private long next = 1;
        private long begin;
        private long end;

        Round(int outstanding) {
            this.outstanding = outstanding;
            sentAt = new long[outstanding * 2];
        }

        String run(ServiceConnector service) throws InterruptedException {
            connection = service.connect(this);
            begin = System.nanoTime();
            send(outstanding);
            over.await();
            connection.close();
            Arrays.sort(took, 0, answered);
            return String.format(
                    "outstanding=%d calls/s=%,d p50=%d us p99=%d us",
                    outstanding,
                    answered * 1_000_000_000L / (end - begin),
                    took[answered / 2] / 1_000,
                    took[(int) (answered * 0.99)] / 1_000);
        }

        private void send(int count) {
            List<ServiceCall> calls = new ArrayList<>(count);
            long now = System.nanoTime();
            for (int i = 0; i < count; i++) {
                sentAt[(int) (next % sentAt.length)] = now;
                calls.add(acquire(next++));
            }
            connection.send(calls);
        }

        @Override
        public void heard(List<ServiceMessage> messages) {
            long now = System.nanoTime();
            if (now - begin > ROUND_NANOS || answered + messages.size() >= took.length) {
                end = now;
                over.countDown();
                return;
            }
            for (ServiceMessage message : messages) {
                took[answered++] = now - sentAt[(int) (((ServiceMessage.Response) message).id() % sentAt.length)];
            }
            send(messages.size());
        }

        @Override
        public void ended(BackendUnavailableException why) {
            throw new IllegalStateException(why);
        }
    }

    /** A placeholder until the connection is open. */
    private static final class Nothing implements ServiceConnector.ServiceConnection {
        @Override
        public void send(List<ServiceCall> calls) {
            throw new IllegalStateException("There is no line yet.");
        }

        @Override
        public void close() {}
    }
}
