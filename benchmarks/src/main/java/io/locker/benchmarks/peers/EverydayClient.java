package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.ProcessorTime;
import io.locker.benchmarks.lab.WireProtocol;
import io.locker.benchmarks.workload.ClientProcesses;
import io.locker.benchmarks.workload.ClientSpec;
import io.locker.benchmarks.workload.Round;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A client process of one entrant, which records the figures of its rounds. */
final class EverydayClient implements AutoCloseable {
    /** At this distance, concurrent threads share requests as they do on a network. */
    private static final Duration COUNTING_DELAY = Duration.ofMillis(1);

    private static final int WAITS_FOR_SILENCE = 10;
    private static final int WARM_UP_PASSES = 5;

    private final Entrant entrant;
    private final Servers servers;
    private final EverydaySchedule schedule;
    private final EverydayResults results;
    private final List<DelayProxy> proxies = new ArrayList<>();
    private final ClientProcesses process;

    /** Starts the process. */
    EverydayClient(
            Entrant entrant,
            Servers servers,
            List<String> javaOptions,
            EverydaySchedule schedule,
            EverydayResults results)
            throws IOException {
        this.entrant = entrant;
        this.servers = servers;
        this.schedule = schedule;
        this.results = results;
        String address = schedule.delay().isZero() ? servers.address(entrant.backend()) : proxied(schedule.delay());
        ClientSpec spec = new ClientSpec(entrant.competitor(), address, ClientOptions.withLease(schedule.lease()));
        process = new ClientProcesses(spec, 1, javaOptions, schedule.patience());
    }

    /** Starts a proxy, and returns the address of the server through it. */
    private String proxied(Duration delay) throws IOException {
        Servers.Proxied server = servers.behindProxy(entrant.backend(), delay);
        proxies.add(server.proxy());
        return server.address();
    }

    /** Runs the workloads of all scenarios in turn, so that the compilers see each of them early. */
    void warmUp() throws IOException {
        Duration slice = schedule.warmup().dividedBy((long) WARM_UP_PASSES * Scenario.WARM.size());
        for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
            for (Scenario scenario : Scenario.WARM) {
                process.run(scenario.hurried(), slice);
            }
        }
    }

    /** Runs a timed round. */
    void measure(Scenario scenario) throws IOException, InterruptedException {
        process.open(scenario.workload().clients());
        ProcessorTime serverBefore = ProcessorTime.of(servers.pids(entrant.backend()));
        ProcessorTime clientBefore = ProcessorTime.of(process.pids());
        long begin = System.nanoTime();
        Round round = process.run(scenario.workload(), schedule.round());
        settle();
        long nanos = System.nanoTime() - begin;
        ProcessorTime client = ProcessorTime.of(process.pids());
        ProcessorTime server = ProcessorTime.of(servers.pids(entrant.backend()));
        double compiler = client.compilerNanosSince(clientBefore);
        double serverCompiler = server.compilerNanosSince(serverBefore);
        double cycles = (double) round.allCycles();
        add(scenario, Figure.RATE, round.rate());
        add(scenario, Figure.ALLOCATED_BYTES, round.allocated() / cycles);
        add(scenario, Figure.CLIENT_MICROS, client.nanosSince(clientBefore) / 1e3 / cycles);
        add(scenario, Figure.SERVER_MICROS, server.nanosSince(serverBefore) / 1e3 / cycles);
        add(scenario, Figure.COMPILER_MICROS, compiler / 1e3 / cycles);
        add(scenario, Figure.COMPILER_PERCENT, 100 * (compiler + (serverCompiler > 0 ? serverCompiler : 0)) / nanos);
        if (round.turns().gaps().count() > 0) {
            add(scenario, Figure.GAP_MILLIS, round.turns().gaps().median() / 1e6);
            add(scenario, Figure.FAIRNESS, round.fairness());
            add(scenario, Figure.HAND_OVER_PERCENT, 100 * round.turns().toAnotherClient());
        }
    }

    /** Counts requests and bytes with new clients behind a proxy. No timed round may follow. */
    void count() throws IOException, InterruptedException {
        if (entrant.backend().protocol() == WireProtocol.UNKNOWN) {
            return;
        }
        process.redirect(proxied(COUNTING_DELAY));
        DelayProxy proxy = proxies.get(proxies.size() - 1);
        // Connections, sessions and prepared statements are not costs of a cycle.
        process.open(Scenario.TURNS.workload().clients());
        awaitSilence(proxy);
        for (Scenario scenario : Scenario.WARM) {
            process.run(scenario.hurried(), schedule.countingRound().dividedBy(2));
        }
        settle();
        for (Scenario scenario : Scenario.WARM) {
            long requests = proxy.requests();
            long bytes = proxy.bytes();
            double cycles = (double)
                    process.run(scenario.workload(), schedule.countingRound()).allCycles();
            settle();
            if (proxy.requests() == requests) {
                throw new IllegalStateException("No request went through the proxy. peer=" + entrant.title());
            }
            add(scenario, Figure.REQUESTS, (proxy.requests() - requests) / cycles);
            add(scenario, Figure.BYTES, (proxy.bytes() - bytes) / cycles);
        }
    }

    /** Lets pools finish connecting. A client that polls is never silent, so the wait is limited. */
    private static void awaitSilence(DelayProxy proxy) throws InterruptedException {
        long bytes = -1;
        for (int wait = 0; wait < WAITS_FOR_SILENCE && proxy.bytes() != bytes; wait++) {
            bytes = proxy.bytes();
            settle();
        }
    }

    private static void settle() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(EverydaySchedule.SETTLING.toNanos());
    }

    private void add(Scenario scenario, Figure figure, double value) {
        results.add(entrant, scenario, figure, value);
    }

    @Override
    public void close() throws IOException {
        process.close();
        for (DelayProxy proxy : proxies) {
            proxy.close();
        }
    }
}
