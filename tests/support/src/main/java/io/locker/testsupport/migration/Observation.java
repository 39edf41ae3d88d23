package io.locker.testsupport.migration;

import io.locker.testkit.Await;
import io.locker.testsupport.migration.Form.Trait;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;

/**
 * Runs one form in one situation, and notes what its caller and a rival see.
 *
 * <ul>
 *   <li>{@code call}, {@code inner call} and {@code next call}: "ran", "refused", or the exception
 *   <li>{@code during} and {@code afterwards}: whether the lock is "taken" or "free" for the rival
 *   <li>{@code inner token}: the "same" as the outer one, or "new"
 * </ul>
 */
final class Observation {
    private static final Duration BRIEF = Duration.ofMillis(200);

    private final Form form;
    private final String name;
    private final Map<String, String> seen = new ConcurrentSkipListMap<>();

    Observation(Form form, String name) {
        this.form = form;
        this.name = name;
    }

    Map<String, String> in(Situation situation) throws Exception {
        switch (situation) {
            case FREE -> note("call", patient(token -> probe("during")));
            case BUSY -> whileTheRivalHolds();
            case RE_ENTERED -> note("call", patient(this::reenter));
            case PAST_ITS_LEASE -> callTwice(Call.SHORT_LEASE, token -> outlastTheLease());
            case LOST ->
                callTwice(Call.LONG_LEASE, token -> {
                    form.rival().breakLock().accept(name);
                    probe("during");
                });
        }
        probe("afterwards");
        return seen;
    }

    private Call patient(Call.Work work) {
        return new Call(name, Call.LONG_LEASE, Await.EVENTUALLY, work);
    }

    private Call impatient(Call.Work work) {
        return new Call(name, Call.LONG_LEASE, BRIEF, work);
    }

    private void whileTheRivalHolds() throws Exception {
        Runnable release = form.rival().tryTake().apply(name).orElseThrow();
        boolean waits = form.traits().contains(Trait.WAITS);
        Call.Work work = token -> probe("during");
        FutureTask<Boolean> call = new FutureTask<>(() -> note("call", waits ? patient(work) : impatient(work)), true);
        Thread caller = new Thread(call, name);
        caller.setDaemon(true);
        caller.start();
        if (waits) {
            Await.always(BRIEF, "the call waits", seen::isEmpty);
        } else {
            Await.get(call, Await.EVENTUALLY);
        }
        release.run();
        Await.get(call, Await.EVENTUALLY);
    }

    private void reenter(long outer) {
        note("inner call", impatient(inner -> seen.put("inner token", inner == outer ? "same" : "new")));
        seen.putIfAbsent("inner token", "same");
        probe("during");
    }

    private void outlastTheLease() {
        Await.letPass(Call.SHORT_LEASE.plusSeconds(1));
        if (form.traits().contains(Trait.EXPIRES)) {
            Await.until(Await.EVENTUALLY, "the lease ends", () -> form.rival().getsIn(name));
        }
        probe("during");
    }

    /** The second call is the next task of a pooled thread. */
    private void callTwice(Duration lease, Call.Work first) {
        note("call", new Call(name, lease, Await.EVENTUALLY, first));
        note("next call", new Call(name, lease, Await.EVENTUALLY, token -> {}));
    }

    private void probe(String when) {
        seen.put(when, form.rival().getsIn(name) ? "free" : "taken");
    }

    private void note(String which, Call call) {
        try {
            seen.put(which, form.code().run(call) ? "ran" : "refused");
        } catch (IllegalMonitorStateException e) {
            seen.put(which, "IllegalMonitorStateException"); // a caller's catch also gets the subclasses
        } catch (Exception e) {
            seen.put(which, e.getClass().getSimpleName());
        }
    }
}
