package io.locker.benchmarks.faults;

import static io.locker.benchmarks.faults.Fault.OUTAGE;

import io.locker.benchmarks.cluster.Deployment;
import io.locker.benchmarks.faults.Fault.Target;
import io.locker.benchmarks.faults.Lane.Injection;
import io.locker.benchmarks.lab.Answer;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.workload.ChildClient;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.FaultProxy.Direction;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs all faults on one set-up, with its own servers, a process for the victims and one for the rival. */
final class SetupRun implements AutoCloseable {
    private static final Duration TIME_TO_QUEUE = Duration.ofSeconds(2);

    /** Faults begin at a random time in this span, so that they meet the renewals at different points. */
    private static final int SPREAD_MILLIS = 10_000;

    private static final int SETUP_ATTEMPTS = 5;

    /** One victim of a failover keeps taking locks, and one stays idle. All set-ups share the machine's processors. */
    private static final int VICTIMS_PER_FAILOVER = 2;

    private final FaultSetup setup;
    private final Plan plan;
    private final FaultMatrix matrix;
    private final Optional<TestServer> server;
    private final Optional<Deployment> deployment;
    private final String address;
    private final ExecutorService lanes;
    private final Random random = new Random(1);

    /**
     * What to run.
     *
     * @param lanes how many victims run at a time
     * @param repeats how often each network fault is injected
     * @param failovers how often each fault of a replicated set-up is injected
     * @param logs the directory for the clients' logs
     */
    record Plan(List<Fault> faults, int lanes, int repeats, int failovers, Path logs) {
        /** Returns this plan with only the faults that apply to a set-up. */
        Plan of(FaultSetup setup) {
            List<Fault> applicable =
                    faults.stream().filter(fault -> applies(fault, setup)).toList();
            return new Plan(applicable, setup.isReplicated() ? VICTIMS_PER_FAILOVER : lanes, repeats, failovers, logs);
        }

        private static boolean applies(Fault fault, FaultSetup setup) {
            if (setup.isReplicated()) {
                return Failover.applies(fault, setup);
            }
            return setup == FaultSetup.FILE ? fault.target == Target.PROCESS : fault.target != Target.CLUSTER;
        }
    }

    SetupRun(FaultSetup setup, Plan plan, FaultMatrix matrix, ScratchDirectory scratch) {
        this.setup = setup;
        this.plan = plan;
        this.matrix = matrix;
        server = setup.server().map(TestServers::own);
        deployment = setup.deployment().map(Supplier::get);
        address = server.map(setup::address)
                .or(() -> deployment.map(Deployment::address))
                .orElseGet(scratch::locks);
        lanes = Executors.newFixedThreadPool(plan.lanes());
    }

    /**
     * Runs the plan.
     *
     * @param started called when the server and both processes have granted a first lock
     * @param hasTime whether there is time to repeat a failover
     */
    void run(Runnable started, BooleanSupplier hasTime) throws Exception {
        Files.deleteIfExists(log());
        ChildProcess victims = startHost();
        try (ChildProcess rivals = startHost()) {
            warmUp(rivals);
            warmUp(victims);
            started.run();
            if (deployment.isPresent()) {
                runFailovers(deployment.get(), victims, rivals, hasTime);
                return;
            }
            ChildClient rival = setUp(() -> setup.open(rivals, address));
            runNetworkFaults(victims, rival);
            for (Fault fault : sharedFaults()) {
                runSharedFault(fault, victims, rival);
                if (fault == Fault.KILL) {
                    victims = startHost();
                    warmUp(victims);
                }
            }
        } finally {
            victims.close();
        }
    }

    /** Loads the library's classes with one client, so that the lanes do not time out while they wait for that. */
    private void warmUp(ChildProcess host) throws Exception {
        ChildClient client = setUp(() -> setup.open(host, address));
        Answer.await(client.acquire("warm-up"), ChildClient.SETUP_TIMEOUT);
        Answer.await(client.release("warm-up"), ChildClient.SETUP_TIMEOUT);
        client.close(ChildClient.SETUP_TIMEOUT);
    }

    private Path log() {
        return plan.logs().resolve("faults-" + setup + ".log");
    }

    private ChildProcess startHost() {
        List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
        options.addAll(List.of("-Xms32m", "-Xmx512m"));
        return ChildProcess.start(options, log().toString());
    }

    private List<Fault> sharedFaults() {
        return plan.faults().stream()
                .filter(fault -> fault.target != Target.NETWORK)
                .toList();
    }

    private void runNetworkFaults(ChildProcess victims, ChildClient rival) throws Exception {
        List<Callable<Outcome>> tasks = new ArrayList<>();
        for (int repeat = 0; repeat < plan.repeats(); repeat++) {
            boolean probes = repeat % 2 == 0;
            for (Fault fault : plan.faults()) {
                Duration delay = TIME_TO_QUEUE.plusMillis(random.nextInt(SPREAD_MILLIS));
                if (fault.target == Target.NETWORK) {
                    tasks.add(() -> {
                        try (ProxiedAddress proxied =
                                ProxiedAddress.of(address, server.orElseThrow().port())) {
                            Lane lane = setUp(() -> openLane(victims, proxied.address(), rival));
                            Await.letPass(delay);
                            Injection injection = Injection.of(fault, () -> inject(fault, proxied.proxy()));
                            return report(lane.observe(injection, probes));
                        }
                    });
                }
            }
        }
        runAll(tasks);
    }

    private void runSharedFault(Fault fault, ChildProcess victims, ChildClient rival) throws Exception {
        List<Lane> ready = openLanes(victims, address, rival);
        Await.letPass(TIME_TO_QUEUE);
        Injection injection = Injection.of(fault, () -> inject(fault, victims));
        List<Callable<Outcome>> observations = new ArrayList<>();
        for (Lane lane : ready) {
            boolean probes = observations.size() % 2 == 0;
            observations.add(() -> report(lane.observe(injection, probes)));
        }
        matrix.addDuration(setup, injection);
        runAll(observations);
    }

    private void runFailovers(Deployment servers, ChildProcess victims, ChildProcess rivals, BooleanSupplier hasTime)
            throws Exception {
        Failover failover = new Failover(servers, setup.lease());
        for (int round = 0; round < plan.failovers(); round++) {
            for (Fault fault : plan.faults()) {
                if (round > 0 && !hasTime.getAsBoolean()) {
                    return;
                }
                servers.awaitHealthy();
                // A failover can replace a server, so each one has a new rival with the current address.
                ChildClient rival = setUp(() -> setup.open(rivals, servers.address()));
                runFailover(fault, failover, openLanes(victims, servers.address(), rival));
                rival.close(Duration.ZERO);
            }
        }
    }

    private void runFailover(Fault fault, Failover failover, List<Lane> ready) throws Exception {
        CompletableFuture<Injection> injection = new CompletableFuture<>();
        List<Future<Outcome>> observations = new ArrayList<>();
        for (Lane lane : ready) {
            boolean probes = observations.isEmpty();
            observations.add(lanes.submit(() -> report(lane.observeFailover(injection, probes))));
        }
        try {
            Await.letPass(TIME_TO_QUEUE);
            injection.complete(Injection.of(fault, () -> failover.inject(fault)));
        } finally {
            injection.cancel(false); // ends the lanes if the injection has failed
        }
        matrix.addDuration(setup, injection.join());
        matrix.addLeaderChange(setup, fault, failover.leaderHasChanged());
        for (Future<Outcome> observation : observations) {
            observation.get();
        }
    }

    private List<Lane> openLanes(ChildProcess victims, String victimAddress, ChildClient rival) throws Exception {
        List<Callable<Lane>> setups = new ArrayList<>();
        for (int lane = 0; lane < plan.lanes(); lane++) {
            Duration delay = Duration.ofMillis(random.nextInt(SPREAD_MILLIS));
            setups.add(() -> {
                Await.letPass(delay);
                return setUp(() -> openLane(victims, victimAddress, rival));
            });
        }
        return runAll(setups);
    }

    private Outcome report(Outcome outcome) throws IOException {
        matrix.add(setup, outcome);
        return outcome;
    }

    private void inject(Fault fault, FaultProxy proxy) {
        switch (fault) {
            case RESET -> proxy.reset();
            case SILENT_DROP -> proxy.dropSilently();
            case REQUESTS_DROPPED -> block(proxy, OUTAGE, Direction.REQUESTS);
            case REPLIES_DROPPED -> block(proxy, OUTAGE, Direction.REPLIES);
            case STALL -> block(proxy, OUTAGE, Direction.values());
            case LONG_STALL -> block(proxy, setup.lease().plusSeconds(10), Direction.values());
            default -> throw new IllegalArgumentException("A proxy cannot inject this fault. fault=" + fault);
        }
    }

    private void inject(Fault fault, ChildProcess victims) {
        switch (fault) {
            case KILL -> victims.kill();
            case PAUSE -> {
                victims.signal("STOP");
                Await.letPass(OUTAGE);
                victims.signal("CONT");
            }
            case SERVER_STALL -> {
                server.orElseThrow().freeze();
                Await.letPass(OUTAGE);
                server.orElseThrow().thaw();
            }
            case RESTART -> {
                server.orElseThrow().kill();
                server.orElseThrow().restart();
            }
            default -> throw new IllegalArgumentException("This fault needs a proxy. fault=" + fault);
        }
    }

    private static void block(FaultProxy proxy, Duration time, Direction... directions) {
        List.of(directions).forEach(proxy::block);
        Await.letPass(time);
        proxy.thaw();
    }

    private Lane openLane(ChildProcess victims, String victimAddress, ChildClient rival) throws IOException {
        ChildClient victim = setup.open(victims, victimAddress);
        try {
            return new Lane(victim, rival, setup.lease());
        } catch (IOException e) {
            victim.close(Duration.ZERO);
            throw e;
        }
    }

    /** Repeats a step that precedes the fault. It can time out while hundreds of cold clients start at once. */
    private <T> T setUp(Callable<T> step) throws Exception {
        for (int attempt = 1; attempt < SETUP_ATTEMPTS; attempt++) {
            try {
                return step.call();
            } catch (IOException e) {
                matrix.addRepeatedSetup(setup, e);
                Await.letPass(TIME_TO_QUEUE.multipliedBy(attempt));
            }
        }
        return step.call();
    }

    private <T> List<T> runAll(List<Callable<T>> tasks) throws Exception {
        List<T> results = new ArrayList<>();
        for (Future<T> task : lanes.invokeAll(tasks)) {
            results.add(task.get());
        }
        return results;
    }

    @Override
    public void close() {
        lanes.shutdownNow();
        server.ifPresent(TestServer::close);
        deployment.ifPresent(Deployment::close);
    }
}
