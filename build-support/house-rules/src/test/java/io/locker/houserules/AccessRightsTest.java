package io.locker.houserules;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Candidate;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MergeOptions;
import io.locker.api.NotPermittedException;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import io.locker.internal.text.Digests;
import io.locker.server.command.ServerMain;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each call and command works on a real node with the right that the manual names, and with no other right. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@SuppressWarnings({"NullAway.Init", "try"}) // start() sets the fields, and a member only has to exist
final class AccessRightsTest {
    private static final Path MANUAL = Path.of("../../docs/operate/server-security.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`.*`) \\| `([a-z]+)` \\|(.*)\\|$");
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(10)).withRequestTimeout(Await.SOON);
    private static final Duration HOUR = Duration.ofHours(1);

    /** A held lock that every user may see, and that comes last in a list. */
    private static final String LAST = "zz-last";

    /** For each verb, the rules that allow everything else. */
    private static final Map<String, List<String>> ALL_BUT = Map.of(
            "inspect", List.of("acquire,break elsewhere", "administer"),
            "share", List.of("break *", "acquire elsewhere", "administer"),
            "acquire", List.of("share,break *", "administer"),
            "break", List.of("inspect *", "administer"),
            "administer", List.of("acquire,break *"));

    /** The arguments of each command, and a pattern for its output if it works. */
    private static final Map<String, List<String>> COMMANDS = Map.ofEntries(
            entry("locker show", List.of("show AT NAME", "held by.*exit=0")),
            entry("locker wait", List.of("wait AT NAME-free", "exit=0")),
            entry("locker ls", List.of("ls AT", "NAME.*exit=0")),
            entry("locker top", List.of("top AT --once", "NAME.*exit=0")),
            entry("locker watch", List.of("watch AT", "NAME")),
            entry("locker run", List.of("run AT NAME -- true", "^exit=0")),
            entry("locker run --shared", List.of("run AT --shared NAME -- true", "^exit=0")),
            entry("locker run --permits", List.of("run AT --permits 1/2 NAME -- true", "^exit=0")),
            entry("locker run --once-per", List.of("run AT --once-per 1ms NAME -- echo ran", "^ran\\sexit=0")),
            entry("locker unlock", List.of("unlock AT --force NAME --reason test", "was broken.*exit=0")),
            entry("locker jobs", List.of("jobs AT NAME", "succeeded.*exit=0")),
            entry("locker jobs --pause", List.of("jobs AT --pause NAME", "exit=0")),
            entry("locker jobs --forget", List.of("jobs AT --forget NAME", "exit=0")),
            entry("locker doctor", List.of("doctor AT", "A second client got the lock")),
            entry("locker cluster status", List.of("cluster status AT", "exit=0")),
            entry("locker cluster backup", List.of("cluster backup AT FILE", "exit=0")));

    private final List<Use> uses = uses();
    private final int port = TestServers.freePort();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private Path folder;
    private CommandRunner commands;
    private Locker owner;

    /** A call or command of the manual's table, with a lock name of its own. */
    record Use(String what, String verb, List<String> names, String name) {
        String user(boolean isAllowed) {
            return name + (isAllowed ? "-allowed" : "-denied");
        }

        Stream<String> rules() {
            Stream<String> needed = names.isEmpty()
                    ? Stream.of(verb)
                    : names.stream().map(each -> verb + " " + each.replace("NAME", lock()));
            return Stream.concat(
                    needed.map(rule -> "allow " + user(true) + " " + rule),
                    Stream.concat(Objects.requireNonNull(ALL_BUT.get(verb)).stream(), Stream.of("inspect " + LAST))
                            .map(rule -> "allow " + user(false) + " " + rule));
        }

        /** Only a free lock lets {@code locker wait} succeed. */
        String lock() {
            return what.equals("locker wait") ? name + "-free" : name;
        }
    }

    /** A call of the Java API. */
    private interface Call {
        /** Returns whether the call had its effect. */
        boolean on(Locker client, String name) throws Exception;
    }

    private static List<Use> uses() {
        List<Use> uses = new ArrayList<>();
        ROW.matcher(read(MANUAL))
                .results()
                .forEach(row -> quoted(row.group(1))
                        .forEach(what -> uses.add(
                                new Use(what, row.group(2), quoted(row.group(3)), "n" + (100 + uses.size())))));
        return uses;
    }

    private static List<String> quoted(String cell) {
        return Pattern.compile("`([^`]+)`")
                .matcher(cell)
                .results()
                .map(word -> word.group(1))
                .toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeAll
    void start(@TempDir Path given) throws IOException, InterruptedException {
        folder = given;
        assertThat(uses).extracting(Use::what).containsAll(COMMANDS.keySet()).contains("breakHolds");
        Files.writeString(
                folder.resolve("rules"),
                uses.stream().flatMap(Use::rules).collect(Collectors.joining("\n", "allow owner acquire *\n", "\n")));
        Files.write(
                folder.resolve("tokens"),
                Stream.concat(
                                Stream.of("owner"),
                                uses.stream().flatMap(use -> Stream.of(use.user(true), use.user(false))))
                        .map(user ->
                                user + ": sha256:" + Digests.sha256(token(user).getBytes(StandardCharsets.UTF_8)))
                        .toList());
        TestProcess node = TestProcess.java(
                        List.of(),
                        ServerMain.class,
                        "--data=" + folder.resolve("data"),
                        "--grpc-port=" + port,
                        "--peer-port=" + TestServers.freePort(),
                        "--http-port=" + TestServers.freePort(),
                        "--access-rules=" + folder.resolve("rules"),
                        "--access-tokens=" + folder.resolve("tokens"),
                        "--audit-file=" + folder.resolve("audit"))
                .start();
        resources.add(node);
        commands = new CommandRunner(folder);
        resources.add(0, commands);
        node.awaitOut("ready");
        owner = Locker.open(address("owner"), PATIENT.withKeptLocks(false));
        resources.add(0, owner);
        resources.add(0, owner.lock(LAST).acquire());
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private static String token(String user) {
        return user + "-" + "0".repeat(32);
    }

    private String address(String user) {
        return "locker://127.0.0.1:" + port + "?token=" + token(user);
    }

    private List<Use> all() {
        return uses;
    }

    @ParameterizedTest
    @MethodSource("all")
    void theRightIsNeededAndIsEnough(Use use) throws Exception {
        if (use.names().contains("NAME~*")) {
            owner.job(use.name()).runNow(hold -> {});
        } else if (use.verb().equals("inspect") || use.verb().equals("break")) {
            resources.add(0, owner.lock(use.name()).acquire());
        }

        assertThat(works(use, false)).as("without the right").isFalse();
        assertThat(works(use, true)).as("with the right").isTrue();
    }

    private boolean works(Use use, boolean isAllowed) throws Exception {
        String user = use.user(isAllowed);
        if (use.what().startsWith("locker ")) {
            return commandWorks(use, isAllowed);
        }
        try (Locker client = Locker.open(address(user), PATIENT)) {
            return call(use.what(), user).on(client, use.name());
        } catch (NotPermittedException e) {
            assertThat(e).hasMessageContaining("verb=" + use.verb());
            return false;
        }
    }

    private boolean commandWorks(Use use, boolean isAllowed) {
        List<String> command = Objects.requireNonNull(COMMANDS.get(use.what()), use.what());
        String line = command.get(0)
                .replace("NAME", use.name())
                .replace("AT", "--at " + address(use.user(isAllowed)))
                .replace("FILE", "backup");
        String output = use.what().equals("locker watch")
                ? commands.run(line, isAllowed ? use.name() : LAST)
                : commands.run(line);
        boolean works = Pattern.compile(command.get(1).replace("NAME", use.name()), Pattern.DOTALL)
                .matcher(output)
                .find();
        if (!works) {
            assertThat(output).containsAnyOf(LAST, use.verb().equals("administer") ? "exit=77" : "verb=" + use.verb());
        }
        return works;
    }

    private Call call(String what, String user) {
        return switch (what) {
            case "inspect" -> (client, name) -> !client.lock(name).inspect().isFree();
            case "statusOf" ->
                (client, name) -> client.statusOf(List.of(new LockName(name))).size() == 1;
            case "leader" -> (client, name) -> client.election(name).leader().isEmpty();
            case "names" -> (client, name) -> client.names("", "", 100).contains(new LockName(name));
            case "shared" ->
                (client, name) -> client.lock(name).shared().acquire().isValid();
            case "acquire" -> (client, name) -> client.lock(name).acquire().isValid();
            case "tryAcquire" ->
                (client, name) -> client.lock(name).tryAcquire().isPresent();
            case "takeTicket" ->
                (client, name) -> client.lock(name).takeTicket().await().isValid();
            case "update" ->
                (client, name) -> client.lock(name).update().acquire().upgrade().isValid();
            case "attach" -> AccessRightsTest::attach;
            case "semaphore" ->
                (client, name) -> client.semaphore(name, 2).acquire(1).isValid();
            case "all" -> (client, name) -> client.all(name).acquire().isValid();
            case "mergePoint" ->
                (client, name) -> client.mergePoint(name, MergeOptions.text(), batch -> batch.settleAll("done"))
                        .submit("work")
                        .equals("done");
            case "singleFlight" ->
                (client, name) -> client.singleFlight(name).get(() -> "done").equals("done");
            case "election" -> (client, name) -> lead(client, name, user);
            case "breakHolds" ->
                (client, name) -> !client.lock(name).breakHolds("test").isFree()
                        && owner.lock(name).inspect().isFree();
            case "inspectSchedule" ->
                (client, name) -> client.job(name).inspectSchedule().missedCount() == 0;
            case "runOncePer" -> (client, name) -> client.job(name).runOncePer(Duration.ofMillis(1), hold -> {});
            case "runOnceFor" ->
                (client, name) ->
                        client.job(name).runOnceFor(Instant.now(), Instant.now().plus(HOUR), hold -> {});
            case "owners" -> (client, name) -> client.shards(name, 1).owners().isEmpty();
            case "shards" -> (client, name) -> own(client, name, user);
            default -> throw new AssertionError("The test does not know this call. call=" + what);
        };
    }

    private static boolean attach(Locker client, String name) throws InterruptedException {
        try (Hold hold = client.lock(name).acquire()) {
            hold.attach("value", HOUR);
        }
        return client.lock(name).inspect().value().isPresent();
    }

    private boolean lead(Locker client, String name, String user) {
        try (Candidate _ = client.election(name).join("candidate")) {
            return unlessDenied(user, () -> owner.election(name).leader().isPresent());
        }
    }

    private boolean own(Locker client, String name, String user) {
        try (ShardMember _ = client.shards(name, 1).join("member", new IdleOwner())) {
            return unlessDenied(user, () -> !owner.shards(name, 1).owners().isEmpty());
        }
    }

    /** Waits for work in the background, whose denial only the audit shows. */
    private boolean unlessDenied(String user, BooleanSupplier isDone) {
        Await.until(
                "the node grants or denies",
                () -> isDone.getAsBoolean() || read(folder.resolve("audit")).contains("\"user\":\"" + user + "\""));
        return isDone.getAsBoolean();
    }

    private static final class IdleOwner implements ShardListener {
        @Override
        public void gained(OwnedShard shard) {}

        @Override
        public void lost(OwnedShard shard) {}
    }
}
