package io.locker.benchmarks.workload;

import io.locker.benchmarks.lab.Answer;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.lab.ProcessorTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** The processes of one competitor, which run one workload after another. For use by one thread. */
public final class ClientProcesses implements AutoCloseable {
    private static final int OPEN_ATTEMPTS = 4;

    /** A compiler thread that ends takes the record of its processor time with it. */
    private static final String LASTING_COMPILERS = "-XX:-UseDynamicNumberOfCompilerThreads";

    private final Map<ChildProcess, List<String>> clients = new LinkedHashMap<>();
    private final Duration patience;

    /** Keeps names new on a server that has seen other runs. */
    private final String prefix =
            "order-" + Integer.toHexString(ThreadLocalRandom.current().nextInt());

    private ClientSpec spec;
    private int batches;

    /**
     * Starts the processes. Clients are opened when a workload needs them.
     *
     * @param patience how late a process may answer before its competitor has failed
     */
    public ClientProcesses(ClientSpec spec, int processes, List<String> javaOptions, Duration patience) {
        this.spec = spec;
        this.patience = patience;
        List<String> options = Stream.concat(Stream.of(LASTING_COMPILERS), javaOptions.stream())
                .toList();
        for (int i = 0; i < processes; i++) {
            clients.put(ChildProcess.start(options), new ArrayList<>());
        }
    }

    public List<Long> pids() {
        return clients.keySet().stream().map(ChildProcess::pid).toList();
    }

    /** Lets later rounds use new clients, which connect to another address. */
    public void redirect(String address) {
        spec = new ClientSpec(spec.competitor(), address, spec.options());
        clients.values().forEach(List::clear);
    }

    /** Returns the first process's client with this index, which is opened if necessary. */
    public ChildClient client(int index) throws IOException {
        open(index + 1);
        Map.Entry<ChildProcess, List<String>> first =
                clients.entrySet().iterator().next();
        return new ChildClient(first.getKey(), first.getValue().get(index));
    }

    /** Opens clients until each process has so many. */
    public void open(int count) throws IOException {
        for (Map.Entry<ChildProcess, List<String>> process : clients.entrySet()) {
            while (process.getValue().size() < count) {
                process.getValue().add(openIn(process.getKey()).id());
            }
        }
    }

    /** A new JVM on a busy machine can need longer to load its classes than a client's default timeout allows. */
    private ChildClient openIn(ChildProcess process) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                return ChildClient.open(process, spec, patience);
            } catch (IOException e) {
                if (attempt == OPEN_ATTEMPTS || System.nanoTime() - deadline >= 0) {
                    throw e;
                }
            }
        }
    }

    /** Runs a workload in all processes at once. */
    public Round run(Workload workload, Duration time) throws IOException {
        open(workload.clients());
        List<CompletableFuture<Answer<LoadGenerator.Timings>>> answers = new ArrayList<>();
        clients.forEach((process, ids) -> {
            batches++;
            String name = workload.names() == Workload.Names.SHARED ? prefix : prefix + "-" + batches;
            List<String> used = List.copyOf(ids.subList(0, workload.clients()));
            answers.add(process.send(new LoadGenerator(workload, used, name, batches, time, Integer.MAX_VALUE)));
        });
        List<LoadGenerator.Timings> timings = new ArrayList<>();
        for (CompletableFuture<Answer<LoadGenerator.Timings>> answer : answers) {
            timings.add(Answer.await(answer, time.plus(patience)).orThrow());
        }
        return Round.of(workload, timings, time);
    }

    /**
     * Repeats the workloads in turn until the compilers rest, or the time is over.
     *
     * @param servers the processes of the server, whose compilers must rest too
     */
    public WarmUp warmUp(List<Workload> workloads, List<Long> servers, Duration cap) throws IOException {
        List<Long> pids = Stream.concat(pids().stream(), servers.stream()).toList();
        open(workloads.stream().mapToInt(Workload::clients).max().orElse(1));
        return WarmUp.run(cap, time -> {
            long begin = System.nanoTime();
            ProcessorTime before = ProcessorTime.of(pids);
            long cycles = 0;
            for (Workload workload : workloads) {
                cycles += run(workload, time.dividedBy(workloads.size())).allCycles();
            }
            return new WarmUp.Pass(
                    cycles, System.nanoTime() - begin, ProcessorTime.of(pids).compilerNanosSince(before));
        });
    }

    @Override
    public void close() {
        clients.keySet().forEach(ChildProcess::close);
    }
}
