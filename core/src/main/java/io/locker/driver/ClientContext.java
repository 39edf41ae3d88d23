package io.locker.driver;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.api.WorkerOptions;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** The state that all parts of one client share: settings, threads, capabilities, and whether it is closed. */
public final class ClientContext {
    private final ClientSettings settings;
    private final TimeSource time;
    private final long requestTimeoutNanos;
    private final Capabilities capabilities;
    private final ClientThreads threads = new ClientThreads();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final BackendBugReporter bugs = new BackendBugReporter(this);
    private final RecentBreaks breaks = new RecentBreaks();
    private volatile boolean interruptsOnLoss = true;

    /** Creates the context of an open client. Starts no thread. */
    public ClientContext(ClientSettings settings, Capabilities capabilities) {
        this.settings = settings;
        time = settings.time();
        requestTimeoutNanos = settings.requestTimeout().toNanos();
        this.capabilities = capabilities;
    }

    public TimeSource time() {
        return time;
    }

    /** Returns the default lease. */
    public Duration lease() {
        return settings.lease();
    }

    /** Returns the lease of a hold that is acquired with the given options. */
    public Duration leaseOf(AcquireOptions options) {
        return options.lease().orElse(options.renewal() ? settings.lease() : settings.unrenewedLease());
    }

    public Duration requestTimeout() {
        return settings.requestTimeout();
    }

    /** Returns the deadline of a call that begins now. */
    public CallDeadline deadline() {
        return deadlineFrom(time.nanos());
    }

    /** Returns the deadline that is one request timeout after the given time. */
    public CallDeadline deadlineFrom(long start) {
        return new CallDeadline(time, start, requestTimeoutNanos);
    }

    /** Runs a task on a request thread after a delay, because the clock's own thread must do no I/O. */
    TimeSource.Timer requestAfter(long delayNanos, Runnable task) {
        return time.at(time.nanos() + delayNanos, () -> threads.request(task));
    }

    BackendBugReporter bugs() {
        return bugs;
    }

    public RecentBreaks breaks() {
        return breaks;
    }

    /** Returns the name of the client, as shown to other clients. */
    public String holder() {
        return settings.holder();
    }

    public Capabilities capabilities() {
        return capabilities;
    }

    public ClientPolicies policies() {
        return settings.policies();
    }

    public WorkerOptions workerOptions() {
        return settings.workers();
    }

    public ClientThreads threads() {
        return threads;
    }

    /** Returns false if an interrupt would close a database of this process. */
    public boolean interruptsOnLoss() {
        return interruptsOnLoss;
    }

    public void turnOffInterruptOnLoss() {
        interruptsOnLoss = false;
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** Throws the same exception for a closed client on every backend. */
    public void requireOpen() {
        if (closed.get()) {
            throw new IllegalStateException("The client is closed.");
        }
    }

    public void requireOpen(LockName name) {
        if (closed.get()) {
            throw new IllegalStateException("The client is closed. name=" + name.value());
        }
    }

    /** Marks the client as closed; true for the first caller only. */
    public boolean markClosed() {
        return closed.compareAndSet(false, true);
    }

    /** Throws if the backend has no clock that all clients share. */
    public void requireTime(String what, LockName name) {
        require(Capability.STORE_TIME, what, "has no clock", name);
    }

    public void requireShared(String what, LockName name) {
        require(Capability.SHARED, what, "has only exclusive locks", name);
    }

    public void requireQueue(String what, LockName name) {
        require(Capability.FIFO, what, "has no queue", name);
    }

    private void require(Capability needed, String what, String lack, LockName name) {
        if (!capabilities.has(needed)) {
            throw new NotPermittedException(
                    what + ", because this backend " + lack + ". name=" + name.value() + " missing=" + needed, null);
        }
    }

    /** Turns the refusal of a password that its supplier is about to replace into an outage, which a waiter retries. */
    public RuntimeException allowForRenewal(RuntimeException failure) {
        if (failure instanceof LockException refusal
                && refusal.isLoginRefused()
                && refusal.retryIsSafe()
                && settings.renewsPassword().getAsBoolean()) {
            return new BackendUnavailableException(
                    "The password supplier has not yet replaced a refused password. detail=" + failure.getMessage(),
                    null);
        }
        return failure;
    }
}
