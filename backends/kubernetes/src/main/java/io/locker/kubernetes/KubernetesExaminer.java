package io.locker.kubernetes;

import com.grack.nanojson.JsonWriter;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.proxy.Route;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import io.locker.spi.ServerClock;
import io.locker.versioned.StorePassword;
import io.locker.versioned.StoreTls;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Examines a cluster for {@code locker doctor}.
 *
 * <p>It examines the user's permissions, and whether watches work. A token is a finding if it expires within 14 days,
 * or within 11 minutes if it is read from a file. Tokens from a pod or a plugin are not checked, because those are
 * renewed. Quotas are checked only if the user may list the {@code resourcequotas}.
 */
final class KubernetesExaminer {
    private static final String LEASE_COUNT = "count/leases.coordination.k8s.io";
    private static final Pattern COUNT = Pattern.compile("([0-9]{1,9})(k|M|)");

    private KubernetesExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.SPACE);
        checkup.notExamined(
                Question.SPACE,
                "The space of the cluster's etcd, the API server's limits on requests, and admission policies were not"
                        + " examined.");
        Duration timeout = request.requestTimeout();
        try (LeaseStore store = LeaseStore.of(request)) {
            examineCertificates(store.cluster(), request, checkup);
            List<String> missing = missingVerbs(store, timeout, checkup);
            if (!missing.isEmpty() && store.readiness(timeout).status() >= 500) {
                throw ApiErrors.starting(" verbs=" + missing + " " + store.cluster());
            }
            checkup.sound(Check.CONNECTION, "The API server accepts the login. " + store.cluster());
            examineVersion(store, timeout, checkup);
            for (Check check : List.of(Check.DURABILITY, Check.REPLICATION)) {
                checkup.notChecked(check, "The API server does not show clients how its storage is set up.");
            }
            examineQuotas(store, timeout, checkup);
            boolean canLock = List.of("watch").containsAll(missing);
            if (canLock) {
                VersionedBackend.examine(store, request, checkup);
            }
            examineToken(store, request, checkup);
            if (!missing.isEmpty()) {
                checkup.finding(
                        Check.RIGHTS,
                        "The user lacks verbs on Leases. verbs=" + missing + " " + store.cluster(),
                        canLock ? Guarantee.PROMPT_WAKE_UP : Guarantee.PROGRESS,
                        "Check that the namespace exists, and apply Locker's lease-role.yaml there.");
            }
        }
    }

    private static void examineCertificates(Cluster cluster, OpenRequest request, Checkup checkup) {
        if (cluster.routes().equals(List.of(Route.DIRECT))) {
            StoreTls.examine(request, List.of(cluster.endpoint().server()), checkup);
        } else {
            StoreTls.examine(request, List.of(), checkup);
            checkup.notChecked(
                    Check.CERTIFICATE, "The expiry of the server's certificate is not checked through a proxy.");
        }
        String own = cluster.logins().read().identity().certificate();
        if (!own.isEmpty() && !request.uri().parameters().containsKey("cert")) {
            checkup.certificates("setting=client-certificate", LoginSource.certificates(own));
        }
    }

    /** The server's clock decides when a token expires. A plugin, or the program's supplier, renews its own. */
    private static void examineToken(LeaseStore store, OpenRequest request, Checkup checkup) {
        LoginSource.Login login = store.cluster().logins().read();
        if (!login.isFromPlugin() && StorePassword.of(request).isEmpty()) {
            boolean isInFile = login.identity().tokenFile() != null;
            store.clock()
                    .flatMap(ServerClock::lastReading)
                    .ifPresent(now -> TokenExpiry.examine(login.token(), isInFile, now.serverTime(), checkup));
        }
    }

    private static List<String> missingVerbs(LeaseStore store, Duration timeout, Checkup checkup) {
        try {
            return Stream.of("get", "list", "watch", "create", "update", "delete")
                    .filter(verb -> !isAllowed(store, verb, timeout))
                    .toList();
        } catch (BackendUnavailableException e) {
            boolean isRefusedByServer = !e.mayPass() && e.getCause() == null;
            if (!isRefusedByServer) {
                throw e;
            }
            checkup.notChecked(Check.RIGHTS, "The user may not ask for its permissions. detail=" + e.getMessage());
            return List.of();
        }
    }

    /** Asks whether the user may apply a verb to leases. By default, every user may ask; the server stores nothing. */
    private static boolean isAllowed(LeaseStore store, String verb, Duration timeout) {
        Map<String, String> access = Map.of(
                "group",
                "coordination.k8s.io",
                "resource",
                "leases",
                "namespace",
                store.cluster().namespace(),
                "verb",
                verb);
        String review = JsonWriter.string(Map.of("spec", Map.of("resourceAttributes", access)));
        ApiRequest request = new ApiRequest("review", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review);
        return store.call(request, timeout).body().text("status", "allowed").equals("true");
    }

    private static void examineVersion(LeaseStore store, Duration timeout, Checkup checkup) {
        try {
            Node version =
                    store.call(new ApiRequest("get", "/version", ""), timeout).body();
            checkup.version("Kubernetes", version.text("gitVersion").replaceFirst("^v", ""), "");
        } catch (LockException e) {
            checkup.notChecked(Check.VERSION, "The API server did not report its version. detail=" + e.getMessage());
        }
    }

    private static void examineQuotas(LeaseStore store, Duration timeout, Checkup checkup) {
        String path = "/api/v1/namespaces/" + store.cluster().namespace() + "/resourcequotas";
        try {
            for (Node quota :
                    store.call(new ApiRequest("list", path, ""), timeout).body().list("items")) {
                long limit = count(quota.text("status", "hard", LEASE_COUNT));
                long used = count(quota.text("status", "used", LEASE_COUNT));
                if (limit >= 0 && used >= 0) {
                    checkup.quota(
                            "resourceQuota=" + quota.text("metadata", "name"),
                            used,
                            limit,
                            "Raise " + LEASE_COUNT + " in the ResourceQuota.");
                }
            }
        } catch (LockException e) {
            checkup.leaveOpen(
                    Question.SPACE,
                    "The API server did not report the namespace's quotas, which requires list on resourcequotas.");
        }
    }

    /** The server writes 2000 as {@code 2k}. Returns -1 for a text that is not such a count. */
    private static long count(String quantity) {
        Matcher count = COUNT.matcher(quantity);
        if (!count.matches()) {
            return -1;
        }
        return Long.parseLong(count.group(1))
                * switch (count.group(2)) {
                    case "k" -> 1_000;
                    case "M" -> 1_000_000;
                    default -> 1;
                };
    }
}
