package io.locker.kubernetes;

import com.grack.nanojson.JsonWriter;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.versioned.StoreTls;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Examines a cluster for {@code locker doctor}. */
final class KubernetesExaminer {
    private KubernetesExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        Duration timeout = request.requestTimeout();
        try (LeaseStore store = LeaseStore.of(request)) {
            examineCertificates(store.cluster(), request, checkup);
            List<String> missing = missingVerbs(store, timeout, checkup);
            checkup.sound(Check.CONNECTION, "The API server accepts the login. " + store.cluster());
            examineVersion(store, timeout, checkup);
            for (Check check : List.of(Check.DURABILITY, Check.REPLICATION)) {
                checkup.notChecked(check, "The API server does not show clients how its storage is set up.");
            }
            boolean canLock = List.of("watch").containsAll(missing);
            if (canLock) {
                VersionedBackend.examine(store, request, checkup);
            }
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

    /** Every user may ask this by default, and the server stores nothing. */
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
}
