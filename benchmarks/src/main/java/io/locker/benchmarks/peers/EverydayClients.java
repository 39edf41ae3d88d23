package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.JavaProcess;
import io.locker.benchmarks.lab.ProcessorTime;
import io.locker.benchmarks.lab.TimedHold;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The four {@linkplain EverydayProcess client processes} of one library, and their proxy. */
final class EverydayClients implements AutoCloseable {
    private static final int PROCESSES = 4;
    private static final Duration WORK = Duration.ofMillis(2);
    /** Work that a client defers after a release gets this long to count towards its own round. */
    private static final Duration SETTLING = Duration.ofMillis(100);

    private final ComparedLibrary library;
    private final Servers servers;
    private final EverydaySchedule schedule;
    private final DelayProxy proxy;
    private final List<JavaProcess> processes = new ArrayList<>();
    /** Keeps names new on a server that has seen other runs. */
    private final String prefix =
            "order-" + Integer.toHexString(ThreadLocalRandom.current().nextInt());

    private int batches;

    /** Starts the server, unless it runs, and the proxy. */
    EverydayClients(ComparedLibrary library, Servers servers, EverydaySchedule schedule) throws IOException {
        this.library = library;
        this.servers = servers;
        this.schedule = schedule;
        URI server = URI.create(servers.address(library.store()));
        proxy = new DelayProxy(
                new InetSocketAddress(server.getHost(), server.getPort()),
                Network.DELAY,
                library.store().protocol());
    }

    /** Starts the processes, and runs each workload on each network without measuring. */
    void startAndWarmUp() throws IOException {
        String direct = servers.address(library.store());
        URI server = URI.create(direct);
        String delayed = direct.replace(
                server.getHost() + ":" + server.getPort(),
                InetAddress.getLoopbackAddress().getHostAddress() + ":" + proxy.port());
        for (int i = 0; i < PROCESSES; i++) {
            processes.add(JavaProcess.start(
                    EverydayProcess.class,
                    List.of(library.name(), schedule.lease().toString(), direct, delayed)));
        }
        allocated(processes);
        Duration tenth = schedule.warmupOfTurns().dividedBy(10);
        // Without the work, the same code runs more often and is compiled sooner.
        turns(Network.LOOPBACK, tenth.multipliedBy(7), Duration.ZERO);
        turns(Network.DELAYED, tenth, WORK);
        turns(Network.LOOPBACK, tenth.multipliedBy(2), WORK);
        tenth = schedule.warmupOfNames().dividedBy(10);
        newNames(Workload.NEW_NAMES_16, Network.DELAYED, tenth);
        newNames(Workload.NEW_NAMES_16, Network.LOOPBACK, tenth.multipliedBy(5));
        newNames(Workload.NEW_NAMES_1, Network.LOOPBACK, tenth.multipliedBy(4));
    }

    /** Runs one round. Its costs are those on the wire if it passes the proxy, and those in the processes if not. */
    Round measure(Workload workload, Network network) throws IOException, InterruptedException {
        if (network == Network.DELAYED) {
            long requests = proxy.requests();
            long bytes = proxy.bytes();
            Round round = run(workload, network);
            if (proxy.requests() == requests) {
                throw new IllegalStateException("No request went through the proxy. peer=" + library.title());
            }
            return round.withCosts(Map.of(
                    Figure.REQUESTS, (double) (proxy.requests() - requests),
                    Figure.BYTES, (double) (proxy.bytes() - bytes)));
        }
        List<JavaProcess> active = workload == Workload.TURNS ? processes : processes.subList(0, 1);
        List<Long> pids = active.stream().map(JavaProcess::pid).toList();
        allocated(active);
        ProcessorTime server = ProcessorTime.of(servers.pids(library.store()));
        ProcessorTime clients = ProcessorTime.of(pids);
        Round round = run(workload, network);
        return round.withCosts(Map.of(
                Figure.CLIENT_MICROS, ProcessorTime.of(pids).nanosSince(clients) / 1e3,
                Figure.SERVER_MICROS,
                        ProcessorTime.of(servers.pids(library.store())).nanosSince(server) / 1e3,
                Figure.ALLOCATED_BYTES, (double) allocated(active)));
    }

    private Round run(Workload workload, Network network) throws IOException, InterruptedException {
        Round round = workload == Workload.TURNS
                ? turns(network, schedule.roundOfTurns(), WORK)
                : newNames(workload, network, schedule.roundOfNames());
        TimeUnit.NANOSECONDS.sleep(SETTLING.toNanos());
        return round;
    }

    private Round newNames(Workload workload, Network network, Duration time) throws IOException {
        String command =
                "names " + network + " " + workload.threads() + " " + time.toNanos() + " " + prefix + "-" + ++batches;
        long[] answer = ask(processes.subList(0, 1), command, time).get(0);
        return Round.ofNewNames(answer[0], answer[1]);
    }

    private Round turns(Network network, Duration time, Duration work) throws IOException {
        long begin = System.nanoTime();
        long end = begin + time.toNanos();
        List<long[]> answers =
                ask(processes, "turns " + network + " " + end + " " + work.toNanos() + " " + prefix, time);
        List<TimedHold> holds = new ArrayList<>();
        for (int process = 0; process < PROCESSES; process++) {
            long[] times = answers.get(process);
            for (int i = 0; i < times.length; i += 2) {
                holds.add(new TimedHold(0, process, 0, times[i], times[i], times[i + 1]));
            }
        }
        return Round.ofTurns(holds, PROCESSES, begin, end);
    }

    private long allocated(List<JavaProcess> asked) throws IOException {
        return ask(asked, "allocated", Duration.ZERO).stream()
                .mapToLong(answer -> answer[0])
                .sum();
    }

    /** Kills the processes if they answer too late, so that a library that hangs does not stop the others. */
    private List<long[]> ask(List<JavaProcess> asked, String command, Duration expected) throws IOException {
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        CompletableFuture<Boolean> unused = answered.orTimeout(
                        expected.plus(schedule.patience()).toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((done, failure) -> {
                    if (failure instanceof TimeoutException) {
                        asked.forEach(JavaProcess::kill);
                    }
                });
        try {
            for (JavaProcess process : asked) {
                process.tell(command);
            }
            List<long[]> answers = new ArrayList<>();
            for (JavaProcess process : asked) {
                answers.add(Arrays.stream(process.hear().split(" ", -1))
                        .mapToLong(Long::parseLong)
                        .toArray());
            }
            return answers;
        } catch (IOException e) {
            throw answered.isDone()
                    ? new IOException("The clients did not respond in time; increase --patience. command=" + command, e)
                    : e;
        } finally {
            answered.complete(true);
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(JavaProcess::close);
        proxy.close();
    }
}
