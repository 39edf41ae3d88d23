package io.locker.dynamodb.request;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.credentials.CredentialsDelayed;
import io.locker.internal.failure.Causes;
import io.locker.versioned.Attempt;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkServiceException;

/** Decides what a failure of the SDK means: whether anything may have changed, and whether the failure may pass. */
public final class DynamoDbErrors {
    private static final String EXPIRED = "ExpiredTokenException";
    private static final Set<String> REFUSED_LOGINS = Set.of(
            EXPIRED,
            "UnrecognizedClientException",
            "InvalidSignatureException",
            "IncompleteSignatureException",
            "MissingAuthenticationTokenException");

    /** How the SDK's message begins if a {@code credential_process} has failed. Its error output follows. */
    private static final String PROCESS_FAILED = "Command returned non-zero exit value";

    private static final int MAX_DETAIL = 1_000;

    private DynamoDbErrors() {}

    static boolean isExpiredLogin(RuntimeException failure) {
        return failure instanceof AwsServiceException response && code(response).equals(EXPIRED);
    }

    static boolean isRefusedLogin(RuntimeException failure) {
        return failure instanceof AwsServiceException response && REFUSED_LOGINS.contains(code(response));
    }

    /** Translates a failure, and tells the attempt if it is routine or a refused login. */
    static LockException translate(RuntimeException failure, SentRequest sent, Attempt attempt, String place) {
        if (failure instanceof BackendUnavailableException ours) {
            return ours.getCause() instanceof NotPermittedException ? attempt.loginRefused(ours) : ours;
        }
        String fields = place + " detail=" + failure.getMessage();
        if (failure instanceof AwsServiceException response) {
            // A write may have been applied despite a status of 500 or more.
            return response.statusCode() / 100 == 4
                    ? rejected(response, sent, attempt, place + " code=" + code(response))
                    : attempt.retry(
                            new OutcomeUnknownException("DynamoDB failed during a request. " + fields, failure));
        }
        if (!attempt.isSent()
                && failure instanceof SdkClientException
                && !(failure instanceof ApiCallTimeoutException)) {
            // Not lasting, because the source of the credentials can be a service that is briefly unavailable.
            return new BackendUnavailableException(
                    "The AWS SDK could not prepare the request; check its credentials. " + fields, failure);
        }
        return hasCause(failure, cause -> cause instanceof ConnectException || cause instanceof UnknownHostException)
                ? new BackendUnavailableException(
                        "DynamoDB cannot be reached, and nothing was changed. " + fields, failure)
                : new OutcomeUnknownException("DynamoDB did not respond to a request. " + fields, failure);
    }

    private static LockException rejected(
            AwsServiceException response, SentRequest sent, Attempt attempt, String place) {
        String fields = place + " detail=" + sent.reason(response);
        boolean wrongClock = sent.isRefusedForItsTime(response);
        if (wrongClock || isRefusedLogin(response)) {
            // The response is not the cause, because its message can quote a session token.
            String message = wrongClock
                    ? "DynamoDB refused the time of the signature; set this machine's clock. " + fields
                    : "DynamoDB refused the credentials. " + fields;
            return attempt.loginRefused(
                    BackendUnavailableException.lasting(message, NotPermittedException.refusedLogin(message, null)));
        }
        if (response.isThrottlingException()) {
            return attempt.retry(new BackendUnavailableException(
                    "DynamoDB throttled the request; raise the table's capacity. " + fields, response));
        }
        String detailed = place + " detail=" + response.getMessage();
        return switch (code(response)) {
            case "AccessDeniedException" ->
                new NotPermittedException("The IAM policy does not allow the request. " + detailed, response);
            case "ValidationException" ->
                BackendUnavailableException.lasting("DynamoDB rejected the request as invalid. " + detailed, response);
            case "ResourceNotFoundException" ->
                new BackendUnavailableException("The table does not exist or is not active. " + fields, response);
            case "TransactionConflictException", "ReplicatedWriteConflictException" ->
                attempt.retry(new BackendUnavailableException(
                        "A transaction or another region was using the item. " + fields, response));
            default -> new BackendUnavailableException("DynamoDB rejected the request. " + detailed, response);
        };
    }

    private static String code(AwsServiceException response) {
        return response.awsErrorDetails() == null
                ? ""
                : Objects.toString(response.awsErrorDetails().errorCode(), "");
    }

    /** Translates the failure of a source of credentials; {@code mayRecover} decides unless the cause is known. */
    public static LockException noCredentials(RuntimeException failure, String source, boolean mayRecover) {
        String ofProcess = Causes.of(failure)
                .map(cause -> String.valueOf(cause.getMessage()))
                .filter(said -> said.startsWith(PROCESS_FAILED))
                .map(said -> " "
                        + said.substring(0, Math.min(said.length(), MAX_DETAIL))
                                .replaceAll("[\\s\\p{Cntrl}]+", " ")
                                .strip())
                .findFirst()
                .orElse("");
        String message = "The AWS SDK got no credentials; set up or repair their source, or log in again. source="
                + source + " detail=" + failure.getMessage() + ofProcess;
        // A status of 0 stands for a fault that the SDK has found itself, such as an expired SSO token.
        if (hasCause(
                failure,
                cause -> cause instanceof AwsServiceException response
                        && response.statusCode() < 500
                        && !response.isThrottlingException()
                        && !code(response).equals("IDPCommunicationError"))) {
            return BackendUnavailableException.lasting(message, NotPermittedException.refusedLogin(message, failure));
        }
        boolean outage = hasCause(
                failure,
                cause -> cause instanceof SdkServiceException
                        || cause instanceof AbortedException
                        || (cause instanceof IOException && !(cause instanceof FileSystemException)));
        // A shell has these codes for a program that it cannot start. Any other may be due to the identity provider.
        boolean processMayRecover =
                !ofProcess.isEmpty() && !ofProcess.matches(" " + PROCESS_FAILED + " \\(12[67]\\).*");
        return mayRecover || outage || processMayRecover
                ? CredentialsDelayed.error(message, failure)
                : BackendUnavailableException.lasting(message, failure);
    }

    private static boolean hasCause(Throwable failure, Predicate<Throwable> test) {
        return Causes.of(failure).anyMatch(test);
    }
}
