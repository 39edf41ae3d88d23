package io.locker.cli.doctor;

import io.locker.Locker;
import io.locker.api.LockException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.FailureReporter;
import io.locker.cli.support.WaitAndRetryPolicy;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.store.PausableLock;
import io.locker.internal.store.PauseReport;
import io.locker.internal.text.UnusableFileException;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Guarantee;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A single run of {@code locker doctor}: the backend's own checks, followed by trials with a scratch lock.
 *
 * <p>If Locker is not set up and must not be created, the run only checks that a client could set it up. It tries no
 * lock on a replica, because a write there can stop the replication. The times in the report are no benchmark, because
 * the JVM has only just started.
 *
 * <p>The run leaves no lock or session behind. It cannot see replicas that are disconnected, that a hosted service
 * hides, or that a tool such as MirrorMaker fills as an ordinary client.
 *
 * <p>With {@code jdbc:}, the run can tell only on H2 and HSQLDB whether the connection is encrypted.
 */
public final class Doctor {
    private static final Duration LEASE = Duration.ofSeconds(30);

    /** The checks that every report lists, if only as not checked. */
    private static final List<Check> ALWAYS_LISTED = List.of(
            Check.CONNECTION,
            Check.VERSION,
            Check.RIGHTS,
            Check.DURABILITY,
            Check.REPLICATION,
            Check.CLOCK,
            Check.ACQUIRE,
            Check.HAND_OVER);

    private final @Nullable String at;

    /** Repeats only what fails because this machine is overloaded. */
    private final WaitAndRetryPolicy retries = new WaitAndRetryPolicy(Duration.ZERO, true);

    private Checkup checkup = new Checkup(Clock.systemUTC());
    private Check running = Check.CONNECTION;

    /** Creates a run for the address that the user gave; null for the default. */
    public Doctor(@Nullable String at) {
        this.at = at;
    }

    /**
     * Runs the checks. A backend that cannot be used is a finding.
     *
     * @param scratchName the lock for the trial
     * @param mayCreate whether the trial may create tables, topics and the like, which are not removed afterwards
     * @throws io.locker.cli.support.CommandException if the address is invalid
     */
    public DoctorReport run(String scratchName, boolean mayCreate) throws InterruptedException {
        int failureCode = ExitCode.OK;
        try {
            retry(this::examine);
            if (checkup.isReplica()) {
                fillIn(
                        List.of(Check.RIGHTS, Check.ACQUIRE, Check.HAND_OVER),
                        "No lock was tried, because a write to a replica can stop its replication.");
            } else if (hasFinding(Check.ACQUIRE)) {
                skipTrials();
            } else {
                runTrials(scratchName, mayCreate);
            }
            fillIn(ALWAYS_LISTED, "The backend does not expose this information to clients.");
        } catch (LockException e) {
            failureCode = reportFailure(e);
            fillIn(ALWAYS_LISTED, "The backend could not be used.");
        }
        return new DoctorReport(
                CliLockerFactory.displayAddress(at), CliLockerFactory.address(at), checkup, failureCode);
    }

    private void skipTrials() {
        fillIn(List.of(Check.RIGHTS, Check.HAND_OVER), "No lock was tried, because the backend grants none now.");
    }

    private void runTrials(String scratchName, boolean mayCreate) throws InterruptedException {
        if (showsMoreAfterAWrite(mayCreate)) {
            writeAndExamineAgain(scratchName, mayCreate);
        }
        if (checkup.isSetUp() || mayCreate) {
            tryLockOnAnyHost(scratchName, mayCreate);
        } else {
            fillIn(
                    List.of(Check.CONNECTION, Check.RIGHTS, Check.ACQUIRE, Check.HAND_OVER),
                    "Locker has not been used at this address; add --create to set it up and try a lock.");
        }
        if (!hasFinding(Check.ACQUIRE)) {
            tryEachHost(scratchName, mayCreate);
        }
    }

    /** Returns the results of the last run. */
    Checkup checkup() {
        return checkup;
    }

    private Checkup examine() {
        checkup = new Checkup(Clock.systemUTC());
        CliLockerFactory.examine(at, checkup);
        return checkup;
    }

    /** Some checks need Locker's tables, and an idle lock server does not know that its disk hangs. */
    private boolean showsMoreAfterAWrite(boolean mayCreate) {
        if (!checkup.isSetUp()) {
            return mayCreate && !exclusionFails();
        }
        return BackendUri.parse(CliLockerFactory.address(at)).scheme().matches("lockers?")
                && checkup.results().stream().noneMatch(result -> result.status() == Checkup.Status.FINDING);
    }

    private void writeAndExamineAgain(String name, boolean mayCreate) throws InterruptedException {
        running = has(Check.CONNECTION) ? Check.ACQUIRE : Check.CONNECTION;
        try (Locker client = retry(() -> open(mayCreate))) {
            reportOpened();
            running = Check.ACQUIRE;
            new LockTrial(name, checkup).measureAcquire(client);
        }
        running = Check.CONNECTION;
        retry(this::examine);
    }

    private void reportOpened() {
        if (!has(Check.CONNECTION)) {
            checkup.sound(Check.CONNECTION, "A client opened the backend.");
        }
    }

    /** The backend's own checks may already have shown that the hosts are separate. */
    private void tryEachHost(String name, boolean mayCreate) {
        if (!exclusionFails()) {
            try (HostTrial trial = new HostTrial(name, checkup)) {
                trial.run(
                        HostTrial.split(BackendUri.parse(CliLockerFactory.address(at))),
                        host -> CliLockerFactory.open(host, LEASE, mayCreate));
            }
        }
    }

    private Locker open(boolean mayCreate) {
        return mayCreate ? CliLockerFactory.open(at, LEASE) : CliLockerFactory.openExisting(at, LEASE);
    }

    /** If the hosts are separate servers, the trial can reach one at which Locker has not been used. */
    private void tryLockOnAnyHost(String name, boolean mayCreate) throws InterruptedException {
        try {
            tryLock(name, mayCreate);
        } catch (LockException e) {
            if (!NotSetUp.caused(e) || !findsSeparateHosts(name)) {
                throw e;
            }
            fillIn(List.of(Check.RIGHTS, Check.ACQUIRE, Check.HAND_OVER), "The hosts are separate servers.");
        }
    }

    private boolean findsSeparateHosts(String name) {
        tryEachHost(name, false);
        return exclusionFails();
    }

    private boolean exclusionFails() {
        return hasFinding(Check.EXCLUSION);
    }

    private boolean hasFinding(Check check) {
        return checkup.results().stream()
                .anyMatch(result -> result.check() == check && result.status() == Checkup.Status.FINDING);
    }

    private void tryLock(String name, boolean mayCreate) throws InterruptedException {
        running = has(Check.CONNECTION) ? Check.ACQUIRE : Check.CONNECTION;
        try (Locker first = retry(() -> open(mayCreate));
                Locker second = retry(() -> open(mayCreate))) {
            reportOpened();
            running = Check.ACQUIRE;
            Duration pause = PausableLock.remainingPauseOf(first.lock(name));
            if (pause.isPositive()) {
                PauseReport.reportRunning(checkup, "The backend", pause);
                skipTrials();
                return;
            }
            LockTrial trial = new LockTrial(name, checkup);
            trial.measureAcquire(first);
            running = Check.HAND_OVER;
            trial.measureHandOver(first, second);
            if (!has(Check.RIGHTS)) {
                checkup.sound(Check.RIGHTS, "This user may take, await and release a lock. name=" + name);
            }
        }
    }

    private <T> T retry(Supplier<T> call) throws InterruptedException {
        return retries.retryUntilDeadline(call, end -> {});
    }

    /** Returns the exit code. */
    private int reportFailure(LockException failure) {
        boolean isRefusal = FailureReporter.isNotPermitted(failure);
        boolean hasOtherObstacles =
                checkup.results().stream().anyMatch(result -> result.weakens().equals(Optional.of(Guarantee.PROGRESS)));
        checkup.finding(
                isRefusal ? Check.RIGHTS : running,
                String.valueOf(failure.getMessage()),
                Guarantee.PROGRESS,
                Remedy.of(failure, hasOtherObstacles));
        if (UnusableFileException.caused(failure)) {
            return ExitCode.CONFIGURATION;
        }
        return isRefusal ? ExitCode.NOT_PERMITTED : ExitCode.UNAVAILABLE;
    }

    private void fillIn(List<Check> checks, String reason) {
        checks.stream().filter(check -> !has(check)).forEach(check -> checkup.notChecked(check, reason));
    }

    private boolean has(Check check) {
        return checkup.results().stream().map(Result::check).anyMatch(check::equals);
    }
}
