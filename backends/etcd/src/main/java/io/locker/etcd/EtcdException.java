package io.locker.etcd;

import io.grpc.Status;
import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The failure of one request at one member: what it means for the request, and a sentence for the user. */
final class EtcdException extends Exception {
    private static final long serialVersionUID = 1L;

    /** What is known of the request. */
    enum Kind {
        /** Nothing was changed; a retry at another member, or later, may succeed. */
        NOT_ACCEPTED,
        /** Nothing was changed; a retry after a new login may succeed. */
        UNAUTHENTICATED,
        /** Nothing was changed, because etcd refuses the user. */
        DENIED,
        /** Nothing was changed, because the lease has ended. */
        LEASE_NOT_FOUND,
        /** Nothing was changed, and an operator must intervene. */
        REFUSED,
        /** Like {@link #REFUSED}, but caused by a setting of this member; another member may work. */
        MEMBER_UNUSABLE,
        /** A login was refused because none is needed. */
        LOGIN_DISABLED,
        /** The database is full. The write that fills it takes effect, but still gets this error. */
        NO_SPACE,
        /** The request may have been executed. */
        UNKNOWN
    }

    private record Meaning(String pattern, Kind kind, String sentence) {}

    private static final int MAX_DETAIL = 200;
    private static final String LEARNER = "not supported for learner";
    private static final String OPERATION_LIMIT = "too many operations";
    private static final String SIZE_LIMIT = "request is too large|received message larger than max";
    private static final String NOT_ETCD =
            "The server does not offer the gRPC API or the JSON gateway of etcd 3.4 or later; check the port.";

    /** What Netty and the JDK report if the server speaks no HTTP/2. */
    private static final Pattern NOT_HTTP_2 =
            Pattern.compile("First received frame was not SETTINGS|Failed ALPN|no_application_protocol");

    private static final List<Meaning> MEANINGS = List.of(
            new Meaning(
                    "no leader", Kind.NOT_ACCEPTED, "The etcd cluster has no leader; check for members that are down."),
            new Meaning("too many requests", Kind.NOT_ACCEPTED, "The etcd cluster is overloaded."),
            new Meaning(LEARNER, Kind.NOT_ACCEPTED, "The etcd member is a learner and cannot serve the request."),
            new Meaning(
                    "invalid auth token|revision of auth store is old",
                    Kind.UNAUTHENTICATED,
                    "The login to etcd has expired."),
            new Meaning(
                    "user name is empty",
                    Kind.UNAUTHENTICATED,
                    "The etcd cluster requires authentication; use etcd://user:password@host."),
            new Meaning("authentication is not enabled", Kind.LOGIN_DISABLED, "Authentication is not enabled in etcd."),
            new Meaning(
                    "authentication failed",
                    Kind.DENIED,
                    "Authentication with etcd failed; check the user name and password."),
            new Meaning(
                    "permission denied",
                    Kind.DENIED,
                    "The etcd user must have a role with readwrite permission on the prefix."),
            new Meaning(SIZE_LIMIT, Kind.REFUSED, "The request is larger than etcd allows (--max-request-bytes)."),
            new Meaning(
                    OPERATION_LIMIT,
                    Kind.REFUSED,
                    "The transaction has more operations than etcd allows (--max-txn-ops)."),
            new Meaning(
                    "duplicate key|key is not provided",
                    Kind.REFUSED,
                    "An etcd transaction must not change a key twice or use an empty key."),
            new Meaning("lease not found", Kind.LEASE_NOT_FOUND, "The etcd lease has expired or was revoked."),
            new Meaning(
                    "database space exceeded",
                    Kind.NO_SPACE,
                    "The etcd database is full; compact and defragment it, then disarm the alarm."));

    private final Kind kind;
    private final String sentence;
    private final String detail;

    private EtcdException(Kind kind, String sentence, String detail, @Nullable Throwable cause) {
        super(sentence, cause);
        this.kind = kind;
        this.sentence = sentence;
        this.detail = detail.substring(0, Math.min(detail.length(), MAX_DETAIL))
                .replaceAll("\\p{Cntrl}", " ")
                .strip();
    }

    /** Interprets the failure of a request that may have reached the member. */
    static EtcdException ofCall(Status status) {
        String said = detail(status);
        for (Meaning meaning : MEANINGS) {
            if (Pattern.compile(meaning.pattern()).matcher(said).find()) {
                return new EtcdException(meaning.kind(), meaning.sentence(), said, null);
            }
        }
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            return new EtcdException(Kind.MEMBER_UNUSABLE, NOT_ETCD, said, null);
        }
        boolean unanswered = status.getCause() != null
                || (status.getCode() == Status.Code.UNAVAILABLE && !said.contains("etcdserver:"));
        return new EtcdException(
                Kind.UNKNOWN,
                unanswered ? "No response was received from etcd." : "A request to etcd failed.",
                said,
                status.getCause());
    }

    /** Interprets a failure to connect, before which no request was sent. */
    static EtcdException ofConnect(Status status) {
        String said = detail(status);
        Throwable cause = status.getCause();
        if (status.getCode() == Status.Code.UNIMPLEMENTED
                || NOT_HTTP_2.matcher(said).find()) {
            return new EtcdException(Kind.MEMBER_UNUSABLE, NOT_ETCD, said, cause);
        }
        if (!new BackendUnavailableException("", cause).mayPass()) {
            return new EtcdException(
                    Kind.MEMBER_UNUSABLE,
                    "The TLS handshake with etcd failed; check ca, cert, key and the host name.",
                    said,
                    cause);
        }
        return new EtcdException(Kind.NOT_ACCEPTED, "No etcd member can be reached.", said, cause);
    }

    private static String detail(Status status) {
        Throwable cause = status.getCause();
        return cause != null
                ? cause.toString()
                : status.getCode() + " " + Objects.requireNonNullElse(status.getDescription(), "");
    }

    /** Returns this failure, extended with the failure of a member that is permanently unusable. */
    EtcdException beside(Collection<EtcdException> unusable) {
        return unusable.stream()
                .findFirst()
                .map(other -> new EtcdException(
                        kind, sentence + " Another member failed: " + other.sentence, other.detail, this))
                .orElse(this);
    }

    Kind kind() {
        return kind;
    }

    /** Returns whether the server does not offer the protocol of the request, and so has changed nothing. */
    boolean isWrongProtocol() {
        return sentence.equals(NOT_ETCD);
    }

    boolean isFromLearner() {
        return detail.contains(LEARNER);
    }

    boolean isOverOperationLimit() {
        return detail.contains(OPERATION_LIMIT);
    }

    boolean isOverSizeLimit() {
        return Pattern.compile(SIZE_LIMIT).matcher(detail).find();
    }

    boolean mayHaveWritten() {
        return kind == Kind.UNKNOWN || kind == Kind.NO_SPACE;
    }

    BackendUnavailableException asUnavailable(EtcdAddress address) {
        String message = sentence + " address=" + address + " detail=" + detail;
        if (detail.contains("authentication failed") && address.login() != null) {
            message += address.login().hint();
        }
        if (kind == Kind.DENIED || (kind == Kind.UNAUTHENTICATED && address.login() == null)) {
            boolean loginRefused = kind == Kind.UNAUTHENTICATED || detail.contains("authentication failed");
            return BackendUnavailableException.lasting(
                    message,
                    loginRefused
                            ? NotPermittedException.refusedLogin(message, this)
                            : new NotPermittedException(message, this));
        }
        return kind == Kind.REFUSED || kind == Kind.MEMBER_UNUSABLE || kind == Kind.NO_SPACE
                ? BackendUnavailableException.lasting(message, this)
                : new BackendUnavailableException(message, this);
    }

    OutcomeUnknownException asUnknownOutcome(EtcdAddress address) {
        return new OutcomeUnknownException(
                sentence + " The write may have been applied. address=" + address + " detail=" + detail,
                kind == Kind.NO_SPACE ? asUnavailable(address) : this);
    }
}
