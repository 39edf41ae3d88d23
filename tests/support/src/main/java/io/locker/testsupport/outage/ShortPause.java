package io.locker.testsupport.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.FaultProxy.Direction;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Many releases and tries of different locks, while a distant server pauses for over half of the request timeout. */
final class ShortPause {
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration PAUSE = Duration.ofSeconds(11);

    /** At this distance, the time after the pause is too short for two requests of each caller. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(200);

    private ShortPause() {}

    static void assertFailsNoCall(Locker client, FaultProxy proxy, int callers)
            throws InterruptedException, ExecutionException {
        List<Callable<Boolean>> calls = StuckLock.releasesAndTries(client, UUID.randomUUID() + "/", callers / 2);
        proxy.delay(ROUND_TRIP);
        proxy.block(Direction.REPLIES);
        List<Future<Boolean>> results = StuckLock.startTogether(calls);
        Await.letPass(PAUSE);
        proxy.thaw();
        for (Future<Boolean> result : results) {
            assertThat(Await.get(result)).isTrue();
        }
        proxy.delay(Duration.ZERO);
    }
}
