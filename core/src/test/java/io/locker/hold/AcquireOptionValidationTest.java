package io.locker.hold;

import static io.locker.api.AcquireOptions.defaults;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.LockName;
import io.locker.api.Waiting;
import io.locker.protocol.HoldLifecycle;
import io.locker.protocol.LockOperation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class AcquireOptionValidationTest {
    private static final Duration LEASE = ofSeconds(4);
    private static final HoldLifecycle PLAIN = hold(Long.MAX_VALUE, 0);

    /**
     * All pairs of options, and on the diagonal each by itself: in which calls they are refused. A: acquire, also
     * without blocking; T: try; N: take a number; U: upgrade a hold that was acquired with the defaults.
     */
    private static final String REFUSED = """
               wait wait0  poll lease  once   max  max1 least   for actor
        wait      T     -    TN    TU    TU    TU    TU    TU     T     T
        wait0     T     -    TN     U     U     U     U     U     -     -
        poll     TN    TN    TN   TNU   TNU   TNU   TNU   TNU    TN    TN
        lease    TU     U   TNU     U     U     U     U     U     U     U
        once     TU     U   TNU     U     U     U     U     U     U     U
        max      TU     U   TNU     U     U     U     U     U     U     U
        max1     TU     U   TNU     U     U     U     U  ATNU     U     U
        least    TU     U   TNU     U     U     U  ATNU     U     U     U
        for       T     -    TN     U     U     U     U     U     -     -
        actor     T     -    TN     U     U     U     U     U     -     -
        """;

    private static Map<String, UnaryOperator<AcquireOptions>> options() {
        Map<String, UnaryOperator<AcquireOptions>> all = new LinkedHashMap<>();
        all.put("wait", options -> options.waitAtMost(ofSeconds(5)));
        all.put("wait0", options -> options.waitAtMost(Duration.ZERO));
        all.put("poll", options -> options.waiting(Waiting.poll(ofMillis(200))));
        all.put("lease", options -> options.lease(ofSeconds(10)));
        all.put("once", AcquireOptions::withoutRenewal);
        all.put("max", options -> options.maxHold(ofSeconds(60)));
        all.put("max1", options -> options.maxHold(ofSeconds(1)));
        all.put("least", options -> options.holdAtLeast(ofSeconds(30)));
        all.put("for", options -> options.purpose("nightly"));
        all.put("actor", options -> options.actor("job 7"));
        return all;
    }

    private static String refusedIn(AcquireOptions options) {
        return letter("A", () -> AcquireOptionValidation.check(options, LockOperation.WaitMode.QUEUE))
                + letter("T", () -> AcquireOptionValidation.check(options, LockOperation.WaitMode.TRY))
                + letter("N", () -> AcquireOptionValidation.check(options, LockOperation.WaitMode.TICKET))
                + letter("U", () -> AcquireOptionValidation.checkUpgrade(options, LEASE, PLAIN));
    }

    private static HoldLifecycle hold(long longest, long least) {
        return HoldLifecycle.granted(new LockName("orders"), 1024, 0, longest, least);
    }

    private static String letter(String call, Runnable check) {
        try {
            check.run();
            return "";
        } catch (IllegalArgumentException refused) {
            return call;
        }
    }

    private static String table() {
        StringBuilder table = new StringBuilder(" ".repeat(5));
        options().keySet().forEach(name -> table.append(String.format(" %5s", name)));
        options().forEach((row, one) -> {
            table.append(String.format("%n%-5s", row));
            options().forEach((column, other) -> {
                String refused = refusedIn(other.apply(one.apply(defaults())));
                table.append(String.format(" %5s", refused.isEmpty() ? "-" : refused));
            });
        });
        return table.append('\n').toString();
    }

    @Test
    void eachPairOfOptionsIsHonouredOrRefused() {
        assertThat(table()).isEqualTo(REFUSED);
    }

    @Test
    void aRefusalNamesTheConflictingOptions() {
        AcquireOptions options = defaults().maxHold(ofSeconds(5)).holdAtLeast(ofSeconds(10));

        assertThatThrownBy(() -> AcquireOptionValidation.check(options, LockOperation.WaitMode.QUEUE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("maxHold=5 s", "holdAtLeast=10 s");
    }

    @Test
    void theOptionsOfAHoldMayBeGivenAgainToUpgradeIt() {
        AcquireOptions options = defaults()
                .waitAtMost(ofSeconds(5))
                .lease(LEASE)
                .maxHold(ofSeconds(60))
                .holdAtLeast(ofSeconds(30))
                .purpose("nightly");
        HoldLifecycle kept = hold(ofSeconds(60).toNanos(), ofSeconds(30).toNanos());

        assertThatCode(() -> AcquireOptionValidation.checkUpgrade(options, LEASE, kept))
                .doesNotThrowAnyException();
        assertThatCode(() -> AcquireOptionValidation.checkUpgrade(
                        defaults().withoutRenewal(), LEASE, hold(LEASE.toNanos(), 0)))
                .doesNotThrowAnyException();
    }
}
