package io.locker.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.cli.support.TextWidth;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.LockSource;
import io.locker.ui.model.Monitor;
import io.locker.ui.model.ObservedLock;
import io.locker.ui.model.Search;
import io.locker.ui.model.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TopFrameTest {
    private static final String HOSTILE = "x\u001b[2J\u009b\u202e\u2028\r\ny";
    private static final LockInfo.Share EXCLUSIVE = new LockInfo.Share(LockMode.EXCLUSIVE, 0);

    /** Fixed locks, as a client that ignores the rules for text could have stored them. */
    private record Locks(List<LockInfo> all) implements LockSource {
        @Override
        public String address() {
            return "file:" + HOSTILE;
        }

        @Override
        public List<LockName> names(String after, int limit) {
            return all.stream().map(LockInfo::name).toList();
        }

        @Override
        public List<LockStatus> statusOf(List<LockName> names) {
            return all.stream()
                    .filter(lock -> names.contains(lock.name()))
                    .map(lock -> new LockStatus(lock, Map.of("gone", Liveness.DEAD)))
                    .toList();
        }

        @Override
        public boolean breakHolds(LockName name, String reason, FencingToken token) {
            throw new AssertionError("A frame must not change anything.");
        }

        @Override
        public void close() {}
    }

    private static LockInfo lock(String name, String text, String holder, String... waiters) {
        LockInfo.GrantInfo grant = new LockInfo.GrantInfo(new FencingToken(1024), Optional.empty(), false, false);
        return new LockInfo(
                new LockName(name),
                0,
                List.of(new LockInfo.Holder(text, holder, text, EXCLUSIVE, grant)),
                Stream.of(waiters)
                        .map(waiter -> new LockInfo.Waiter(text, waiter, text, EXCLUSIVE))
                        .toList(),
                Optional.empty(),
                false,
                false);
    }

    private static View view(LockInfo... locks) {
        return Monitor.readOnce(new Locks(List.of(locks)), new SkippingTime());
    }

    @Test
    void controlCharactersInNamesNeverReachTheTerminal() {
        View view = view(lock("a\u202eb", HOSTILE, "s1", "s2"), lock("c\u2028d", HOSTILE, "s2", "s1"));
        ClusterMonitor.Nodes nodes = new ClusterMonitor.Nodes(
                List.of(new ClusterMonitor.Node(HOSTILE, "follows", null, null, HOSTILE)), HOSTILE, 0);

        List<String> lines = new TopFrame(view, new Search(""), Optional.of(nodes)).lines(20);

        assertThat(lines).allMatch(line -> line.matches("[ -~]*"), "printable ASCII");
        assertThat(String.join("\n", lines)).contains("CYCLE, possibly a deadlock", "waits for a?b", "c?d", "x?[2J");
    }

    @Test
    void aFrameFitsTheRowsAndBeginsWithWhatNeedsAttention() {
        List<LockInfo> locks = new ArrayList<>();
        IntStream.range(10, 40).forEach(number -> locks.add(lock("quiet/" + number, "host", "s1")));
        locks.add(lock("y", "host", "gone"));
        locks.add(lock("z", "host", "s1", "s2"));
        View view = view(locks.toArray(LockInfo[]::new));

        List<String> lines = new TopFrame(view, new Search(""), Optional.empty()).lines(100, 11, 100);

        assertThat(lines).hasSize(11).contains("... and 27 more locks");
        assertThat(lines.get(10)).startsWith("Unseen waiters: ");
        assertThat(lines.get(1)).startsWith("32 locks, 1 waiting, 1 dead holder");
        assertThat(lines.get(4)).matches("z +1 +>= .*");
        assertThat(lines.get(5)).startsWith("y ").contains("[dead]");
        assertThat(new TopFrame(view, new Search("QUIET/39"), Optional.empty()).lines(100))
                .hasSize(6);
    }

    @Test
    void aTruncatedProcessIdNeverLooksComplete() {
        String name = "orders/" + "\u6ce8\u6587".repeat(30) + "/17";
        View view = view(lock(name, "web-2:123456", "s1", "s2"), lock("b", "web-2:123456", "s2", "s1"));
        TopFrame frame = new TopFrame(view, new Search(""), Optional.empty());

        for (int columns = 1; columns < 250; columns++) {
            int width = columns;
            assertThat(frame.lines(20, 1_000, columns))
                    .allMatch(line -> TextWidth.of(line) <= width, "fits " + width)
                    .noneMatch(line -> line.matches(".*\\b1(2(3(45?)?)?)?") && line.contains("pid"));
        }
        assertThat(frame.lines(20, 100, 79)).anyMatch(line -> line.matches("orders/.*….*/17 .*\\[cycle] web-2.*…"));
        assertThat(frame.lines(20)).anyMatch(line -> line.startsWith(name)).noneMatch(line -> line.contains("…"));
    }

    @Test
    void aScreenThatIsTooShortSaysWhatItLeavesOut() {
        View view = view(lock("a", "host", "s1", "s2"), lock("b", "host", "s2", "s1"));
        TopFrame frame = new TopFrame(view, new Search(""), Optional.empty());

        assertThat(frame.lines(20, 5, 100)).hasSize(5).last().asString().matches("... and [0-9]+ more lines");
    }

    @Test
    void aFrameWarnsOfUnhealthyNodesAndOfAnUnknownOrder() {
        View view = view(lock("a", "host", "s1", "s2"), lock("b", "host", "s1", "s3"));
        List<ClusterMonitor.Node> nodes = List.of(
                new ClusterMonitor.Node("n1", "serves", true, null, null),
                new ClusterMonitor.Node("n2", "unreachable", false, null, null));

        assertThat(new TopFrame(view, new Search(""), Optional.of(new ClusterMonitor.Nodes(nodes, null, 0))).lines(20))
                .contains("UNHEALTHY: 1 of 2 nodes", "Node n1  leader")
                .anyMatch(line -> line.startsWith("It is not known which wait is the longest"));
    }

    @Test
    void aSingleFrameWaitsOnlyToConfirmAnAlarm() {
        SkippingTime time = new SkippingTime();

        Monitor.readOnce(new Locks(List.of(lock("a", "host", "s1", "s2"))), time);
        assertThat(time.nanos()).isZero();

        List<LockInfo> ownWaits = List.of(lock("a", "http", "s1", "s2"), lock("b", "http", "s3", "s4"));
        View view = Monitor.readOnce(new Locks(ownWaits), time);
        assertThat(time.nanos()).isEqualTo(ObservedLock.PERSISTENCE.toNanos());
        assertThat(new TopFrame(view, new Search(""), Optional.empty()).lines(20))
                .anyMatch(line -> line.startsWith("UNCLEAR: http waits for 2 locks"));
    }
}
