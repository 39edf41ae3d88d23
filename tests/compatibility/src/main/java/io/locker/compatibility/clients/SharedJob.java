package io.locker.compatibility.clients;

import io.locker.Locker;
import io.locker.api.DistributedJob;
import io.locker.api.JobState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Shares a job between today's client and a process of the release. Arguments: an address, the release's class path.
 */
final class SharedJob {
    private static final Duration HOUR = Duration.ofHours(1);

    private final DistributedJob job;
    private final PrintWriter toRelease;
    private final BufferedReader fromRelease;

    private SharedJob(DistributedJob job, Process release) {
        this.job = job;
        toRelease = new PrintWriter(release.outputWriter(), true);
        fromRelease = release.inputReader();
    }

    /** Offers each tick whose number it reads, and prints whether it ran, and the state that it then sees. */
    static final class Release {
        public static void main(String[] args) throws Exception {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            try (Locker locker = Locker.open(args[0])) {
                DistributedJob job = locker.job("job");
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    boolean ran = offer(job, Integer.parseInt(line));
                    System.out.println(ran + " " + job.inspect().state());
                }
            }
        }
    }

    private static boolean offer(DistributedJob job, int number) throws InterruptedException {
        Instant tick = Instant.EPOCH.plus(HOUR.multipliedBy(number));
        return job.runOnceFor(tick, tick.plus(HOUR), hold -> {});
    }

    public static void main(String[] args) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process release = new ProcessBuilder(
                        java, "-XX:TieredStopAtLevel=1", "-cp", args[1], Release.class.getName(), args[0])
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (Locker locker = Locker.open(args[0])) {
            SharedJob shared = new SharedJob(locker.job("job"), release);
            shared.takeTurns();
            shared.race();
            shared.pause();
        } finally {
            release.destroy();
        }
        System.out.println("The release and today's client have run each tick once.");
    }

    private String askRelease(int tick) throws IOException {
        toRelease.println(tick);
        return fromRelease.readLine();
    }

    /** The gaps between these ticks make both versions join ranges. */
    private void takeTurns() throws Exception {
        for (int tick = 0; tick < 80; tick += 4) {
            expect("true SUCCEEDED", askRelease(tick), tick);
            expect(false, offer(job, tick), tick);
            expect(true, offer(job, tick + 2), tick + 2);
            expect("false SUCCEEDED", askRelease(tick + 2), tick + 2);
        }
    }

    private void race() throws Exception {
        for (int tick = 80; tick < 90; tick++) {
            toRelease.println(tick);
            boolean ran = offer(job, tick);
            expect(!ran, fromRelease.readLine().startsWith("true"), tick);
            expect(JobState.SUCCEEDED, job.inspect().state(), tick);
        }
    }

    /** Both versions obey a pause. */
    private void pause() throws Exception {
        job.pause();
        expect(true, askRelease(90).startsWith("false"), 90);
        expect(false, offer(job, 91), 91);
        job.resume();
        expect("true SUCCEEDED", askRelease(92), 92);
    }

    private static void expect(Object expected, Object found, int tick) {
        if (!expected.equals(found)) {
            throw new AssertionError(
                    "The outcome is wrong. tick=" + tick + " expected=" + expected + " found=" + found);
        }
    }
}
