package io.locker.spi;

import io.locker.api.DurationText;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of {@linkplain BackendProvider#examine examining} a backend, which {@code locker doctor} prints. This
 * class evaluates versions, clocks and certificates itself, so that the same limits apply to all backends.
 *
 * <p>The results add up to one {@linkplain #answer answer} to each {@link Question}. A finding always decides its
 * question. An answer is sound only if the backend {@linkplain #claim claims} the question, has a sound result for it,
 * and has left no part of it unchecked. It promises no more than its {@linkplain #observations observations} say.
 *
 * <p>A detail is one sentence, followed by {@code key=value} fields. No text may contain a password. This class is not
 * thread-safe.
 */
public final class Checkup {
    private static final Duration MAX_SKEW = Duration.ofSeconds(1);
    private static final Duration RENEW_WITHIN = Duration.ofDays(14);
    private static final int FULL_PERCENT = 90;
    private static final long AMPLE_BYTES = 1L << 30;
    private static final Pattern VERSION = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,6}){0,3}");

    private final Clock wallClock;
    private final Evidence evidence;
    private final @Nullable Question subject;

    /** What a checkup shares with its views. */
    private static final class Evidence {
        final List<Result> results = new ArrayList<>();
        final List<Answer> partialAnswers = new ArrayList<>();
        final Map<Question, List<String>> unexamined = new EnumMap<>(Question.class);
        final Set<Question> claims = EnumSet.noneOf(Question.class);
        boolean setUp = true;
        boolean replica;
        String encryptionField = "";
    }

    /** The outcome of a check. */
    public enum Status {
        /** The check ran and found no problem. */
        SOUND,
        /** The check found something that weakens a guarantee. */
        FINDING,
        /** The check could not be made, so nothing is known. */
        NOT_CHECKED
    }

    /**
     * The result of one check. A check can have several results, such as one for each certificate.
     *
     * @param check the check
     * @param status the outcome
     * @param detail a description of what the check observed, or of why it could not be run
     * @param weakens the guarantee that a finding weakens; empty for other outcomes
     * @param fix the action that an operator can take to resolve a finding; empty for other outcomes
     */
    public record Result(Check check, Status status, String detail, Optional<Guarantee> weakens, String fix) {
        /**
         * Validates the components.
         *
         * @param check the check
         * @param status the outcome
         * @param detail a description of what the check observed
         * @param weakens the weakened guarantee
         * @param fix the action that an operator can take
         */
        public Result {
            Objects.requireNonNull(check, "check");
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(detail, "detail");
            Objects.requireNonNull(weakens, "weakens");
            Objects.requireNonNull(fix, "fix");
        }
    }

    /**
     * The answer to a question.
     *
     * @param question the question
     * @param status the outcome
     * @param detail what was observed, or why the question was not checked
     * @param fix the action that an operator can take to resolve a finding; empty for other outcomes
     */
    public record Answer(Question question, Status status, String detail, String fix) {
        /**
         * Validates the components.
         *
         * @param question the question
         * @param status the outcome
         * @param detail what was observed
         * @param fix the action that an operator can take
         */
        public Answer {
            Objects.requireNonNull(question, "question");
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(detail, "detail");
            Objects.requireNonNull(fix, "fix");
        }
    }

    /**
     * Creates a checkup without results.
     *
     * @param wallClock the clock with which to compare the server's clock and the dates of certificates
     */
    public Checkup(Clock wallClock) {
        this(Objects.requireNonNull(wallClock, "wallClock"), new Evidence(), null);
    }

    private Checkup(Clock wallClock, Evidence evidence, @Nullable Question subject) {
        this.wallClock = wallClock;
        this.evidence = evidence;
        this.subject = subject;
    }

    /**
     * Declares that the backend can observe the answers to some questions, so that those answers can be sound.
     *
     * @param questions the questions, for each of which a test should plant a fault
     */
    public void claim(Question... questions) {
        evidence.claims.addAll(List.of(Objects.requireNonNull(questions, "questions")));
    }

    /**
     * Returns the questions that were claimed.
     *
     * @return an unmodifiable set
     */
    public Set<Question> claims() {
        return Set.copyOf(evidence.claims);
    }

    /**
     * Returns a view of this checkup whose results count towards the given question. Without a view, a result counts
     * towards the question that its check describes, such as {@link Question#SPACE} for {@link Check#CAPACITY}.
     *
     * @param question the question
     * @return a view that shares all results with this checkup
     */
    public Checkup about(Question question) {
        return new Checkup(wallClock, evidence, Objects.requireNonNull(question, "question"));
    }

    /**
     * Records why the results do not settle a question. Its answer is then a finding or not checked.
     *
     * @param question the question
     * @param reason the reason
     */
    public void leaveOpen(Question question, String reason) {
        Objects.requireNonNull(reason, "reason");
        evidence.partialAnswers.add(new Answer(question, Status.NOT_CHECKED, reason, ""));
    }

    /**
     * Records what a sound answer does not cover. Unlike {@link #leaveOpen}, this does not change the answer.
     *
     * @param question the question
     * @param sentence a sentence such as "The disk was not examined."
     */
    public void notExamined(Question question, String sentence) {
        Objects.requireNonNull(question, "question");
        Objects.requireNonNull(sentence, "sentence");
        evidence.unexamined.computeIfAbsent(question, key -> new ArrayList<>()).add(sentence);
    }

    private void add(Result result) {
        evidence.results.add(result);
        Question question = subject != null ? subject : questionOf(result);
        if (question != null) {
            evidence.partialAnswers.add(new Answer(question, result.status(), result.detail(), result.fix()));
        }
    }

    private static @Nullable Question questionOf(Result result) {
        return switch (result.check()) {
            case ACQUIRE -> Question.LOCK_NOW;
            case DURABILITY -> Question.RESTART;
            case REPLICATION -> Question.MEMBER_LOSS;
            case CAPACITY -> Question.SPACE;
            case EXCLUSION -> Question.ONE_STORE;
            // These can prevent an acquire, but only an acquire shows that one succeeds.
            case CONNECTION, VERSION, RIGHTS, HAND_OVER ->
                result.weakens().equals(Optional.of(Guarantee.PROGRESS)) ? Question.LOCK_NOW : null;
            case WAKE_UPS, CLOCK, CERTIFICATE -> null;
        };
    }

    /**
     * Records that a check found no problem. Without an observation, the check counts as not checked.
     *
     * @param check the check
     * @param detail what the check observed, such as a setting and its value, rather than a conclusion
     */
    public void sound(Check check, String detail) {
        if (Objects.requireNonNull(detail, "detail").isBlank()) {
            notChecked(check, "The backend reported no problem, but did not say what it observed.");
        } else {
            add(new Result(check, Status.SOUND, detail, Optional.empty(), ""));
        }
    }

    /**
     * Records a finding.
     *
     * @param check the check
     * @param detail a description of the problem
     * @param weakens the guarantee that the finding weakens
     * @param fix the action that an operator can take
     */
    public void finding(Check check, String detail, Guarantee weakens, String fix) {
        Objects.requireNonNull(weakens, "weakens");
        add(new Result(check, Status.FINDING, detail, Optional.of(weakens), fix));
    }

    /**
     * Records that a check could not be run.
     *
     * @param check the check
     * @param detail the reason
     */
    public void notChecked(Check check, String detail) {
        add(new Result(check, Status.NOT_CHECKED, detail, Optional.empty(), ""));
    }

    /**
     * Checks the version of a server.
     *
     * @param product the name of the server, such as {@code PostgreSQL}
     * @param version a string that starts with the server's version, such as {@code 15.4 (Debian)}
     * @param minimum the oldest version on which the backend works, such as {@code 11}; empty if none is known
     */
    public void version(String product, String version, String minimum) {
        String fields = " server=" + Objects.requireNonNull(product, "product") + " version=";
        Objects.requireNonNull(minimum, "minimum");
        Matcher found = VERSION.matcher(Objects.requireNonNull(version, "version"));
        if (!found.lookingAt()) {
            notChecked(Check.VERSION, "The server did not report a version number." + fields + version);
        } else if (minimum.isEmpty()) {
            sound(Check.VERSION, "The server reports its version." + fields + found.group());
        } else if (Arrays.compare(numbers(found.group()), numbers(minimum)) >= 0) {
            sound(Check.VERSION, "The server is recent enough." + fields + found.group());
        } else {
            finding(
                    Check.VERSION,
                    "The server is too old for Locker." + fields + found.group(),
                    Guarantee.PROGRESS,
                    "Upgrade to " + product + " " + minimum + " or later.");
        }
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /**
     * Compares the clock of a server with the local clock. Only the difference that the request's duration cannot
     * explain counts, so a slow request causes no finding.
     *
     * @param serverTime the function that queries the server's time; it is called once, and its exceptions propagate to
     *     the caller
     * @param weakens the guarantee that depends on the server's clock
     */
    public void clock(Supplier<Instant> serverTime, Guarantee weakens) {
        clock(serverTime, Duration.ZERO, weakens);
    }

    /**
     * Compares a coarse clock of a server with the local clock, as {@link #clock(Supplier, Guarantee)} does.
     *
     * @param serverTime the function that queries the server's time
     * @param resolution how far the reported time can be behind the server's clock
     * @param weakens the guarantee that depends on the server's clock
     */
    public void clock(Supplier<Instant> serverTime, Duration resolution, Guarantee weakens) {
        Objects.requireNonNull(serverTime, "serverTime");
        Objects.requireNonNull(resolution, "resolution");
        Objects.requireNonNull(weakens, "weakens");
        Instant before = wallClock.instant().minus(resolution);
        Instant server = serverTime.get();
        Instant after = wallClock.instant();
        Duration uncertainty = Duration.between(before, after).abs().dividedBy(2);
        Duration ahead = Duration.between(before.plus(uncertainty), server);
        String fields = " serverAheadBy=" + ahead.toMillis() + "ms uncertainty=" + (uncertainty.toMillis() + 1) + "ms";
        if (ahead.abs().minus(uncertainty).compareTo(MAX_SKEW) <= 0) {
            sound(Check.CLOCK, "The server's clock agrees with this machine's." + fields);
        } else {
            finding(
                    Check.CLOCK,
                    "The server's clock differs from this machine's; if the server's clock is inaccurate, a failover"
                            + " or a correction will make it jump." + fields,
                    weakens,
                    "Synchronize this machine, the server and its replicas by NTP, and correct a server's clock"
                            + " gradually.");
        }
    }

    /**
     * Checks the validity period of a certificate chain, which ends at the earliest expiry of its certificates.
     *
     * @param source a field that identifies the source of the chain, such as {@code server=host:6379}
     * @param chain the certificate chain; must not be empty
     * @throws java.util.NoSuchElementException if the chain is empty
     */
    public void certificates(String source, List<X509Certificate> chain) {
        Objects.requireNonNull(source, "source");
        X509Certificate first = Objects.requireNonNull(chain, "chain").stream()
                .min(Comparator.comparing(
                        certificate -> certificate.getNotAfter().toInstant()))
                .orElseThrow();
        Instant now = wallClock.instant();
        Instant end = first.getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        String fields = " " + source + " subject=\"" + first.getSubjectX500Principal() + "\" expires=" + end;
        if (left.isNegative()) {
            finding(
                    Check.CERTIFICATE,
                    "A certificate has expired." + fields,
                    Guarantee.PROGRESS,
                    "Renew the certificate.");
        } else if (left.compareTo(RENEW_WITHIN) < 0) {
            finding(
                    Check.CERTIFICATE,
                    "A certificate expires soon." + fields,
                    Guarantee.PROGRESS,
                    "Renew the certificate within " + DurationText.of(left) + ".");
        } else if (chain.stream().anyMatch(one -> one.getNotBefore().toInstant().isAfter(now))) {
            finding(
                    Check.CERTIFICATE,
                    "A certificate is not valid yet. " + source,
                    Guarantee.PROGRESS,
                    "Check the clocks of this machine and of the issuer.");
        } else {
            sound(Check.CERTIFICATE, "The certificate does not expire soon." + fields);
        }
    }

    /**
     * Checks a store that needs a majority of its members.
     *
     * @param voters the number of members that vote, including those that are down
     * @param down the members that do not serve; the caller must have observed that all others do
     */
    public void majority(int voters, List<String> down) {
        if (!Objects.requireNonNull(down, "down").isEmpty()) {
            membersDown(down);
        } else if (voters == 2) {
            finding(
                    Check.REPLICATION,
                    "A cluster of two members becomes unavailable if either member fails.",
                    Guarantee.PROGRESS,
                    "Add a third member.");
        } else {
            sound(
                    Check.REPLICATION,
                    "All members are running. members=" + voters + " failuresTolerated=" + (voters - 1) / 2);
            notExamined(Question.MEMBER_LOSS, "Whether clients can reach each member was not examined.");
            if (voters < 2) {
                leaveOpen(Question.MEMBER_LOSS, "The store has one member, so there is no failover to check.");
            }
        }
    }

    /**
     * Records a finding if any member of the store is down.
     *
     * @param down the members that do not serve; may be empty
     */
    public void membersDown(List<String> down) {
        if (!Objects.requireNonNull(down, "down").isEmpty()) {
            finding(
                    Check.REPLICATION,
                    "Some members are down or cannot be reached. down=" + down,
                    Guarantee.PROGRESS,
                    "Start or reconnect these members before you stop another. Remove a retired member from the"
                            + " cluster and from the address.");
        }
    }

    /**
     * Checks a quota, which is a finding once nine tenths are used.
     *
     * @param source fields that identify the quota, such as {@code quota=leases}
     * @param used the amount in use
     * @param limit the amount at which the store refuses new locks, in the same unit
     * @param fix the action that an operator can take
     */
    public void quota(String source, long used, long limit, String fix) {
        Objects.requireNonNull(fix, "fix");
        String fields = " " + Objects.requireNonNull(source, "source") + " used=" + used + " limit=" + limit;
        if (used * 100.0 >= (double) limit * FULL_PERCENT) {
            finding(
                    Check.CAPACITY,
                    "The store is near its quota, at which it refuses new locks." + fields,
                    Guarantee.PROGRESS,
                    fix);
        } else {
            sound(Check.CAPACITY, "The quota has room." + fields);
        }
    }

    /**
     * Checks a disk, which is a finding if it {@linkplain #isNearlyFull is nearly full}.
     *
     * @param source fields that identify the disk, such as {@code server=host:27017}
     * @param free the usable bytes
     * @param size the size in bytes; zero or less if it is unknown
     */
    public void disk(String source, long free, long size) {
        Objects.requireNonNull(source, "source");
        String fields = " " + source + " freeBytes=" + free + " sizeBytes=" + size;
        if (size <= 0) {
            leaveOpen(Question.SPACE, "The store does not report its disk space. " + source);
        } else if (isNearlyFull(free, size)) {
            finding(
                    Check.CAPACITY,
                    "The disk is full or nearly full." + fields,
                    Guarantee.PROGRESS,
                    "Delete other files from the disk, or enlarge it.");
        } else {
            sound(Check.CAPACITY, "The disk has room." + fields);
        }
    }

    /**
     * Returns whether less than a tenth of a disk, and less than 1 GiB, is free.
     *
     * @param free the usable bytes
     * @param size the size in bytes; zero or less if it is unknown
     * @return false if the disk has room, or its size is unknown
     */
    public static boolean isNearlyFull(long free, long size) {
        return size > 0 && free < Math.min(size / 10, AMPLE_BYTES);
    }

    /**
     * Records the finding that the server copies its data from another one. Its own writes then exclude no client of
     * the source, and can stop the replication, so an examination must not write to it.
     *
     * @param fields fields that show what was observed, such as {@code source=db1:3306}
     * @param fix the action that an operator can take
     */
    public void reportReplica(String fields, String fix) {
        about(Question.ONE_STORE)
                .finding(
                        Check.REPLICATION,
                        "The server is itself a replica, so its locks do not exclude the clients of its source. "
                                + Objects.requireNonNull(fields, "fields"),
                        Guarantee.LINEARIZABLE,
                        fix);
        evidence.replica = true;
    }

    /**
     * Returns whether the server copies its data from another one.
     *
     * @return true if {@link #reportReplica} was called
     */
    public boolean isReplica() {
        return evidence.replica;
    }

    /**
     * Records whether the examination's connections are encrypted. A sound result of {@link Check#CONNECTION} then ends
     * with the field {@code encrypted}. Plain text is no finding, because it weakens no {@link Guarantee}.
     *
     * @param isEncrypted whether the connections use TLS
     */
    public void reportEncryption(boolean isEncrypted) {
        evidence.encryptionField = " encrypted=" + isEncrypted;
    }

    /** Records that the first acquire would create persistent resources, such as tables or a topic. */
    public void reportNotSetUp() {
        evidence.setUp = false;
    }

    /**
     * Returns whether a lock can be acquired without creating persistent resources.
     *
     * @return true unless {@link #reportNotSetUp} was called
     */
    public boolean isSetUp() {
        return evidence.setUp;
    }

    /**
     * Returns the results so far.
     *
     * @return an unmodifiable list, in the order of {@link Check}
     */
    public List<Result> results() {
        return evidence.results.stream()
                .map(this::withEncryption)
                .sorted(Comparator.comparing(Result::check))
                .toList();
    }

    private Result withEncryption(Result result) {
        return result.check() == Check.CONNECTION && result.status() == Status.SOUND
                ? new Result(
                        Check.CONNECTION,
                        Status.SOUND,
                        result.detail() + evidence.encryptionField,
                        Optional.empty(),
                        "")
                : result;
    }

    /**
     * Returns the answer that the results so far give to a question.
     *
     * @param question the question
     * @return the first finding, or else the first reason for not checking, or else the last sound result
     */
    public Answer answer(Question question) {
        Objects.requireNonNull(question, "question");
        return parts(question, Status.FINDING)
                .findFirst()
                .or(() -> parts(question, Status.NOT_CHECKED).findFirst())
                .or(() -> parts(question, Status.SOUND)
                        .reduce((earlier, later) -> later)
                        .filter(sound -> evidence.claims.contains(question)))
                .orElseGet(() -> new Answer(question, Status.NOT_CHECKED, unobserved(question), ""));
    }

    /**
     * Returns the evidence for a sound answer.
     *
     * @param question the question
     * @return the details of the question's sound results, followed by what was {@linkplain #notExamined not examined};
     *     empty if and only if the answer is not sound
     */
    public List<String> observations(Question question) {
        if (answer(question).status() != Status.SOUND) {
            return List.of();
        }
        return Stream.concat(
                        parts(question, Status.SOUND).map(Answer::detail),
                        evidence.unexamined.getOrDefault(question, List.of()).stream())
                .distinct()
                .toList();
    }

    private Stream<Answer> parts(Question question, Status status) {
        return evidence.partialAnswers.stream().filter(part -> part.question() == question && part.status() == status);
    }

    private static String unobserved(Question question) {
        return switch (question) {
            case LOCK_NOW -> "No lock was tried.";
            case RESTART -> "The checks do not show whether the store syncs each grant to disk.";
            case MEMBER_LOSS -> "The checks do not show whether another member would take over.";
            case SPACE -> "The checks do not show the store's free space.";
            case DELETION -> "The checks do not show clean-up jobs, or who else may delete the records.";
            case ONE_STORE -> "No second host was compared with the first.";
        };
    }
}
