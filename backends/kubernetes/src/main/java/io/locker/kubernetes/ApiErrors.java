package io.locker.kubernetes;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Translates the failures of a client's requests. This class is thread-safe.
 *
 * <p>Only the API server's own 404 means that a key is absent. A gateway without a route sends the same status.
 */
final class ApiErrors {
    /**
     * An API server that starts denies everything until it has loaded the Roles. So a denial counts as an outage for
     * this long, if the verb has worked before or the server is not ready.
     */
    static final Duration STARTUP = Duration.ofMinutes(2);

    private static final int MAX_DETAIL = 400;

    private final String place;
    private final TimeSource time;
    private final Set<String> permitted = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> deniedSince = new ConcurrentHashMap<>();

    /** Creates an instance whose messages name the cluster with the given fields. */
    ApiErrors(String place, TimeSource time) {
        this.place = place;
        this.time = time;
    }

    /** Returns normally if the request succeeded, if its condition failed, or if its list can go on. */
    void check(ApiRequest request, ApiResponse response) {
        boolean canGoOn = request.verb().equals("list") && response.offersNewCursor();
        if (!canGoOn && !response.isSuccess() && !response.isConditionFailure()) {
            throw of(request, response);
        }
        permitted.add(request.verb());
        deniedSince.remove(request.verb());
    }

    /** Whether the server denies a verb that has never worked, so that only its readiness tells the cause. */
    boolean isFirstDenial(ApiRequest request, ApiResponse response) {
        return response.denies(request.verb()) && !permitted.contains(request.verb());
    }

    LockException of(ApiRequest request, ApiResponse response) {
        return of(request, response, false);
    }

    LockException of(ApiRequest request, ApiResponse response, boolean isUnready) {
        int status = response.status();
        String detail = response.body().text("message");
        String fields = fields(request) + " status=" + status
                + (detail.isEmpty() ? "" : " detail=" + detail.substring(0, Math.min(detail.length(), MAX_DETAIL)));
        if (status == 401) {
            return NotPermittedException.refusedLogin(
                    "The API server does not accept the token or the client certificate." + fields, null);
        }
        if (response.denies(request.verb())) {
            return denied(request.verb(), isUnready, fields);
        }
        if (status == 403 && detail.contains("not yet ready to handle request")) {
            return starting(fields);
        }
        if (status == 404 && response.body().text("details", "kind").equals("namespaces")) {
            return BackendUnavailableException.lasting("The namespace does not exist; create it." + fields, null);
        }
        if (status == 403 && detail.contains("exceeded quota")) {
            return BackendUnavailableException.lasting(
                    "The namespace may have no more Leases; raise their count in its ResourceQuota." + fields, null);
        }
        if (status == 429) {
            return new BackendUnavailableException(
                    "The API server is overloaded; check the limits of its API Priority and Fairness." + fields, null);
        }
        if (status == 409 || status == 410) {
            return new BackendUnavailableException("The API server asks for another attempt." + fields, null);
        }
        if (status >= 300 && status < 500 && status != 408) {
            return BackendUnavailableException.lasting(
                    "The server refused the request; check the URL, the namespace and the admission policies." + fields,
                    null);
        }
        return new OutcomeUnknownException(
                "The API server failed, or its response is not usable; check its etcd, webhooks and proxies." + fields,
                null);
    }

    static LockException starting(String fields) {
        return new BackendUnavailableException(
                "The API server may be starting, and denies requests until it is ready; if this lasts, check its"
                        + " /readyz, and then the Role and its binding." + fields,
                null);
    }

    private LockException denied(String verb, boolean isUnready, String fields) {
        if ((isUnready || permitted.contains(verb)) && isRecentDenial(verb)) {
            return starting(fields);
        }
        return new NotPermittedException(
                "The user lacks a verb on Leases; check that the namespace exists, and apply Locker's"
                        + " lease-role.yaml there." + fields,
                null);
    }

    private boolean isRecentDenial(String verb) {
        long now = time.nanos();
        return now - deniedSince.computeIfAbsent(verb, first -> now) < STARTUP.toNanos();
    }

    LockException timedOut(ApiRequest request, String details) {
        return new OutcomeUnknownException("The API server did not respond in time." + fields(request) + details, null);
    }

    /** Describes a request without a response. The details are fields that say what happened on each route. */
    LockException unanswered(ApiRequest request, boolean wasSent, String details, IOException cause) {
        String fields = fields(request) + details;
        if (wasSent) {
            return new OutcomeUnknownException("The API server did not respond." + fields, cause);
        }
        return cause.getCause() instanceof CertificateException
                ? BackendUnavailableException.lasting(
                        "The API server's certificate is not trusted, or is for another host." + fields, cause)
                : new BackendUnavailableException("The API server cannot be reached." + fields, cause);
    }

    LockException credentialsReplaced(ApiRequest request) {
        return new BackendUnavailableException(
                "The credentials were replaced; the next request uses the new ones." + fields(request), null);
    }

    private String fields(ApiRequest request) {
        return " verb=" + request.verb() + " " + place;
    }
}
