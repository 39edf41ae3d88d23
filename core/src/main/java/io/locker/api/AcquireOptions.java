package io.locker.api;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Options for acquiring and holding a lock. Instances are immutable; each setter returns a modified copy.
 *
 * <pre>{@code
 * lock.acquire(within(ofSeconds(2)).lease(ofSeconds(10)).maxHold(ofMinutes(5)).purpose("nightly"));
 * }</pre>
 *
 * <p>Do not confuse the lease with the maximum hold time. The {@linkplain #lease(Duration) lease} determines how soon
 * other clients recover if this process dies; it is renewed in the background for as long as the hold lasts.
 * {@link #maxHold(Duration)} limits the total duration of the hold.
 *
 * <p>Every duration has a resolution of one millisecond; requested durations are rounded up.
 *
 * <p>A method that receives these options throws {@link IllegalArgumentException} if it cannot honor them: if
 * {@code maxHold} is shorter than {@code holdAtLeast}, or if a wait time is set and the method does not wait.
 */
public final class AcquireOptions {
    private static final Duration LONGEST = Duration.ofDays(3650);
    private static final AcquireOptions DEFAULTS = new AcquireOptions(
            null, null, null, Duration.ZERO, new ClaimSettings(true, Waiting.queue(), "", "", "", Failures.USUAL));

    private final @Nullable Duration within;
    private final @Nullable Duration lease;
    private final @Nullable Duration maxHold;
    private final Duration holdAtLeast;
    private final ClaimSettings settings;

    private record ClaimSettings(
            boolean renewal, Waiting waiting, String purpose, String actor, String nameTemplate, Failures failures) {}

    /** The settings that concern a loss or a failover. */
    private record Failures(boolean interruptOnLoss, boolean waitOutPause, boolean leaseLengthensPause) {
        static final Failures USUAL = new Failures(true, false, true);
    }

    private AcquireOptions(
            @Nullable Duration within,
            @Nullable Duration lease,
            @Nullable Duration maxHold,
            Duration holdAtLeast,
            ClaimSettings settings) {
        this.within = within;
        this.lease = lease;
        this.maxHold = maxHold;
        this.holdAtLeast = holdAtLeast;
        this.settings = settings;
    }

    /**
     * Returns the default options: wait in the queue without a time limit, use the client's lease, and renew it until
     * the hold is released.
     *
     * @return the defaults
     */
    public static AcquireOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Returns the default options with a maximum wait.
     *
     * @param longest the maximum wait; zero to try once without waiting
     * @return the options
     * @throws IllegalArgumentException if the duration is negative or longer than ten years
     */
    public static AcquireOptions within(Duration longest) {
        return DEFAULTS.waitAtMost(longest);
    }

    /**
     * Sets the maximum wait. It includes the time spent reaching a backend that is restarting or overloaded.
     *
     * @param longest the maximum wait; zero to try once without waiting
     * @return a modified copy
     * @throws IllegalArgumentException if the duration is negative or longer than ten years
     */
    public AcquireOptions waitAtMost(Duration longest) {
        return new AcquireOptions(check("longest", longest, 0), lease, maxHold, holdAtLeast, settings);
    }

    /**
     * Sets the lease, which is how long the hold outlives this process if it dies. Each distinct lease that a client
     * uses costs one more session with its own heartbeat.
     *
     * <p>The client sends twelve heartbeats per lease. With a lease under 3 s, it sends one every 250 ms, and at least
     * three per lease. On RabbitMQ, NIS and versioned stores without a clock, other clients judge by the heartbeats
     * whether a holder is alive, so a client that holds or awaits a lock sends one at least every 4 s. On
     * {@code kafka:}, a client has a session for each lease and partition.
     *
     * <p>If a heartbeat gets no answer, the client reconnects and tries the next host of its address. It does so after
     * the request timeout, or after half of the remaining lease if that is shorter. A pause that outlasts the lease
     * ends all holds of the session, even if nobody else wanted the locks: the process cannot know that. Its next
     * acquire opens a new session.
     *
     * @param lease the lease, at least 100 ms; the default is the client's lease
     * @return a modified copy
     * @throws IllegalArgumentException if the duration is shorter than 100 ms or longer than ten years
     */
    public AcquireOptions lease(Duration lease) {
        return new AcquireOptions(within, check("lease", lease, 100), maxHold, holdAtLeast, settings);
    }

    /**
     * Sets the maximum duration of the hold. When it elapses, the lock is released and the hold is reported as lost.
     *
     * @param maxHold the maximum hold time, at least 1 ms, and not shorter than {@link #holdAtLeast(Duration)}; the
     *     default is no limit
     * @return a modified copy
     * @throws IllegalArgumentException if the duration is shorter than 1 ms or longer than ten years
     */
    public AcquireOptions maxHold(Duration maxHold) {
        return new AcquireOptions(within, lease, check("maxHold", maxHold, 1), holdAtLeast, settings);
    }

    /**
     * Sets the minimum hold time, counted from the grant. The lock stays taken for that long even if it is released
     * earlier, so that slower machines do not repeat a short job that a fast machine has finished. This also applies if
     * the hold expires because renewal is off, or if its client is closed. If the holder dies, the lock is freed
     * regardless. Requires a backend with the capability {@code STORE_TIME}.
     *
     * @param least the minimum hold time; zero for none
     * @return a modified copy
     * @throws IllegalArgumentException if the duration is negative or longer than ten years
     */
    public AcquireOptions holdAtLeast(Duration least) {
        return new AcquireOptions(within, lease, maxHold, check("least", least, 0), settings);
    }

    /**
     * Turns renewal off: the hold ends when its lease expires, even if this process is alive. If neither these options
     * nor those of the client set a lease, it is four seconds.
     *
     * @return a modified copy
     */
    public AcquireOptions withoutRenewal() {
        return with(new ClaimSettings(
                false, settings.waiting, settings.purpose, settings.actor, settings.nameTemplate, settings.failures));
    }

    /**
     * Sets whether the caller waits in the queue or polls.
     *
     * @param waiting {@link Waiting#queue()}, which is the default, or {@link Waiting#poll}
     * @return a modified copy
     */
    public AcquireOptions waiting(Waiting waiting) {
        Objects.requireNonNull(waiting, "waiting");
        return with(new ClaimSettings(
                settings.renewal, waiting, settings.purpose, settings.actor, settings.nameTemplate, settings.failures));
    }

    /**
     * Sets a description of the hold's purpose, which is shown to waiting clients.
     *
     * @param purpose the description; at most 200 characters, without control characters or unpaired surrogates
     * @return a modified copy
     * @throws IllegalArgumentException if the text is too long or contains such characters
     */
    public AcquireOptions purpose(String purpose) {
        return with(new ClaimSettings(
                settings.renewal,
                settings.waiting,
                line("purpose", purpose),
                settings.actor,
                settings.nameTemplate,
                settings.failures));
    }

    /**
     * Names the actor that acquires the lock, which enables deadlock detection. All holds and waits with the same actor
     * belong together. An acquire that would complete a cycle of waiting actors throws {@link DeadlockException}
     * instead of waiting forever. A cycle is detected only if all its claims name their actors. Without the backend
     * capability {@code DEADLOCK_SEARCH}, it is detected only if each actor holds, through the same client, the lock
     * that the previous one waits for; use {@link #waitAtMost} to end other deadlocks.
     *
     * <p>An actor is a sequential activity, such as a request, a job or a thread. A name denotes the same actor in all
     * processes.
     *
     * @param actor the name of the actor; at most 200 characters, without control characters or unpaired surrogates;
     *     empty for no actor
     * @return a modified copy
     * @throws IllegalArgumentException if the text is too long or contains such characters
     */
    public AcquireOptions actor(String actor) {
        return with(new ClaimSettings(
                settings.renewal,
                settings.waiting,
                settings.purpose,
                line("actor", actor),
                settings.nameTemplate,
                settings.failures));
    }

    /**
     * Sets the template of the lock's name, such as {@code orders/{id}}. A {@link LockObserver} gets the template
     * instead of the name, so metrics have one series for all orders. The backend never sees it.
     *
     * @param nameTemplate the template; at most 200 characters, without control characters or unpaired surrogates
     * @return a modified copy
     * @throws IllegalArgumentException if the text is too long or contains such characters
     */
    public AcquireOptions nameTemplate(String nameTemplate) {
        return with(new ClaimSettings(
                settings.renewal,
                settings.waiting,
                settings.purpose,
                settings.actor,
                line("nameTemplate", nameTemplate),
                settings.failures));
    }

    /**
     * Sets whether a loss interrupts the body of {@code run}, {@code supply}, {@code call} or a job. Turn this off if
     * the body uses a {@link java.nio.channels.FileChannel} that other threads share, because an interrupt closes the
     * channel for all of them. The caller still gets a {@link LockLostException} when the body has ended.
     *
     * <p>A client whose store is an H2 file never interrupts at a loss, because H2 has such a channel.
     *
     * @param interrupt false to let the body run on; the default is true
     * @return a modified copy
     */
    public AcquireOptions interruptOnLoss(boolean interrupt) {
        return with(new Failures(interrupt, settings.failures.waitOutPause, settings.failures.leaseLengthensPause));
    }

    /**
     * Sets whether the call waits until a pause of grants is over, which a store makes after a failover. This suits
     * scheduled work, which nobody repeats. The limit of the wait then concerns only other holders: if nothing but the
     * pause has kept the lock from the caller, the call begins again when the pause ends. Prefer {@code acquire} with a
     * limit of zero to {@code tryAcquire}, which an interrupt does not end.
     *
     * @param waits true to wait; by default, such a call throws {@link BackendUnavailableException}
     * @return a modified copy
     */
    public AcquireOptions waitOutPause(boolean waits) {
        return with(new Failures(settings.failures.interruptOnLoss, waits, settings.failures.leaseLengthensPause));
    }

    /**
     * Sets whether a pause of grants after a failover lasts for this hold's lease. Such a pause stops all locks of the
     * store, so that holders whom it has forgotten can stop. Turn this off for a long lease whose work would not stop
     * at a loss anyway. The hold then counts like one with the client's lease, and a failover can give it a second
     * holder.
     *
     * @param lengthens false to leave the lease out; the default is true
     * @return a modified copy
     */
    public AcquireOptions leaseLengthensPause(boolean lengthens) {
        return with(new Failures(settings.failures.interruptOnLoss, settings.failures.waitOutPause, lengthens));
    }

    private static String line(String what, String text) {
        Objects.requireNonNull(text, what);
        boolean isText = text.codePoints()
                .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
        if (text.length() > 200 || !isText) {
            throw new IllegalArgumentException("The text must have at most 200 characters, without control characters"
                    + " or unpaired surrogates. option=" + what + " length=" + text.length());
        }
        return text;
    }

    private AcquireOptions with(Failures changed) {
        return with(new ClaimSettings(
                settings.renewal, settings.waiting, settings.purpose, settings.actor, settings.nameTemplate, changed));
    }

    private AcquireOptions with(ClaimSettings changed) {
        return new AcquireOptions(within, lease, maxHold, holdAtLeast, changed);
    }

    static Duration check(String what, Duration value, long leastMillis) {
        Objects.requireNonNull(value, what);
        if (value.isNegative() || value.compareTo(Duration.ofMillis(leastMillis)) < 0 || value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "The duration is out of range. " + what + "=" + DurationText.of(value) + " least="
                            + DurationText.of(Duration.ofMillis(leastMillis)) + " most=" + DurationText.of(LONGEST));
        }
        return Duration.ofMillis(value.plusNanos(999_999).toMillis());
    }

    /**
     * Returns the maximum wait.
     *
     * @return the maximum wait; empty for no limit
     */
    public Optional<Duration> waitAtMost() {
        return Optional.ofNullable(within);
    }

    /**
     * Returns the lease.
     *
     * @return the lease; empty for the client's lease
     */
    public Optional<Duration> lease() {
        return Optional.ofNullable(lease);
    }

    /**
     * Returns the maximum duration of the hold.
     *
     * @return the maximum duration; empty for no limit
     */
    public Optional<Duration> maxHold() {
        return Optional.ofNullable(maxHold);
    }

    /**
     * Returns the minimum hold time.
     *
     * @return the minimum hold time, counted from the grant; zero for none
     */
    public Duration holdAtLeast() {
        return holdAtLeast;
    }

    /**
     * Returns whether the lease is renewed.
     *
     * @return true unless renewal was turned off
     */
    public boolean renewal() {
        return settings.renewal;
    }

    /**
     * Returns whether the caller waits in the queue or polls.
     *
     * @return the waiting strategy; {@link Waiting#queue()} by default
     */
    public Waiting waiting() {
        return settings.waiting;
    }

    /**
     * Returns the purpose of the hold.
     *
     * @return the purpose; empty if never set
     */
    public String purpose() {
        return settings.purpose;
    }

    /**
     * Returns the name of the actor.
     *
     * @return the actor; empty if never set
     */
    public String actor() {
        return settings.actor;
    }

    /**
     * Returns the template of the lock's name.
     *
     * @return the template; empty if never set
     */
    public String nameTemplate() {
        return settings.nameTemplate;
    }

    /**
     * Returns whether a loss interrupts the body.
     *
     * @return true unless the interrupt was turned off
     */
    public boolean interruptOnLoss() {
        return settings.failures.interruptOnLoss;
    }

    /**
     * Returns whether the call waits until a pause of grants is over.
     *
     * @return false unless that was turned on
     */
    public boolean waitOutPause() {
        return settings.failures.waitOutPause;
    }

    /**
     * Returns whether a pause of grants lasts for this hold's lease.
     *
     * @return true unless that was turned off
     */
    public boolean leaseLengthensPause() {
        return settings.failures.leaseLengthensPause;
    }
}
