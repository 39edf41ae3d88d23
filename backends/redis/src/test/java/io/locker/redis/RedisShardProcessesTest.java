package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.ShardGroup;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Shard ownership among real processes that join, die and freeze. */
@Tag("slow")
@Timeout(600)
@EnabledOnOs(value = OS.LINUX, disabledReason = "The processes must share one monotonic clock.")
final class RedisShardProcessesTest {
    private final RedisTestStore store = RedisTestStore.shared();
    private final List<TestProcess> processes = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stopMembers() {
        processes.forEach(TestProcess::close);
    }

    private void startMember() {
        String name = "member-" + processes.size();
        processes.add(TestProcess.java(List.of(), ShardMemberProcess.class, store.uri(), name)
                .appendOutputTo(folder.resolve(name))
                .separateErrors()
                .start());
    }

    @Test
    void shardsStayBalancedAndNeverHaveTwoValidOwners() throws Exception {
        try (Locker locker = Locker.open(store.uri(), RedisTestStore.LONG_LEASE)) {
            ShardGroup group = locker.shards("feed", ShardMemberProcess.SHARDS);
            for (int i = 0; i < 5; i++) {
                startMember();
            }
            Map<String, String> five = settle(group, 5, "start");
            startMember();
            Map<String, String> six = settle(group, 6, "join");
            assertThat(moved(five, six)).isEqualTo(166);

            processes.get(0).kill();
            assertThat(moved(six, settle(group, 5, "kill"))).isBetween(166L, 167L);
            processes.get(1).signal("STOP");
            settle(group, 4, "freeze");
            processes.get(1).signal("CONT");
            settle(group, 5, "thaw");
            processes.get(2).closeInput();
            settle(group, 4, "close");
        }
        for (TestProcess process : processes) {
            process.closeInput();
        }
        for (TestProcess process : processes) {
            process.awaitEnd();
        }
        checkReports();
    }

    private static long moved(Map<String, String> before, Map<String, String> after) {
        return after.entrySet().stream()
                .filter(owner -> !owner.getValue().equals(before.get(owner.getKey())))
                .count();
    }

    private static Map<String, String> settle(ShardGroup group, int members, String event) {
        long start = System.nanoTime();
        Await.until(Duration.ofMinutes(2), "the group settles after the " + event, () -> {
            Await.letPass(Duration.ofMillis(500));
            var counts = group.owners().values().stream()
                    .collect(Collectors.groupingBy(name -> name, Collectors.counting()))
                    .values()
                    .stream()
                    .mapToLong(Long::longValue)
                    .summaryStatistics();
            return counts.getSum() == ShardMemberProcess.SHARDS
                    && counts.getCount() == members
                    && counts.getMax() - counts.getMin() <= 1;
        });
        System.out.println(event + ": settled in " + (System.nanoTime() - start) / 1_000_000 + " ms");
        return group.owners();
    }

    private void checkReports() throws IOException {
        Map<String, Map<Long, Map<String, Long>>> eventsByShardAndToken = new HashMap<>();
        int threads = 0;
        for (int i = 0; i < processes.size(); i++) {
            for (String line : Files.readAllLines(folder.resolve("member-" + i))) {
                String[] fields = line.split(" ", -1);
                if (fields[0].equals("threads")) {
                    threads = Math.max(threads, Integer.parseInt(fields[1]));
                } else if (fields.length == 4) {
                    eventsByShardAndToken
                            .computeIfAbsent(fields[1], shard -> new TreeMap<>())
                            .computeIfAbsent(Long.valueOf(fields[2]), token -> new HashMap<>())
                            .put(fields[0], Long.valueOf(fields[3]));
                }
            }
        }
        assertThat(eventsByShardAndToken).hasSize(ShardMemberProcess.SHARDS).allSatisfy((shard, owners) -> {
            long previousEnd = Long.MIN_VALUE;
            for (Map<String, Long> events : owners.values()) {
                long start = Objects.requireNonNull(events.get("gained"));
                assertThat(start).isGreaterThan(previousEnd);
                previousEnd = events.getOrDefault("lost", events.getOrDefault("valid", start));
            }
        });
        System.out.println("most threads in a process: " + threads);
        assertThat(threads).isBetween(1, 30);
    }
}
