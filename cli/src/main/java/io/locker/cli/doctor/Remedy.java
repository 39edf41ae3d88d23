package io.locker.cli.doctor;

import io.locker.api.LockException;
import io.locker.cli.support.FailureReporter;
import io.locker.internal.failure.Causes;
import io.locker.internal.failure.RetryPolicy;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Chooses the fix for a failure that ends a run of {@code locker doctor}. */
final class Remedy {

    /** Finds what a message tells its reader to do: a clause after a semicolon that has no subject, or a hint. */
    private static final Pattern ADVICE = Pattern.compile(
            "^[^=]*?; (?!(?:it|the|this|an?|another) )(.+?)\\.(?: \\w+=|$)| hint=(\\w.*?)\\.?(?: \\w+=|$)");

    private Remedy() {}

    /** Returns the most specific fix: by the network's error, the message, the kind of failure, or other findings. */
    static String of(LockException failure, boolean hasOtherObstacles) {
        List<Throwable> causes = Causes.of(failure).toList();
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return "Trust the authority of the server's certificate with ca, use a host name that the certificate"
                    + " lists, and renew it if it has expired.";
        }
        if (causes.stream().anyMatch(UnknownHostException.class::isInstance)) {
            return "Correct the host's name, or make it known to this machine's name service.";
        }
        // Some clients wrap any failure to connect in this exception.
        if (causes.getLast() instanceof ConnectException) {
            return "Start the server, or correct the host and the port.";
        }
        Matcher advice = ADVICE.matcher(String.valueOf(failure.getMessage()));
        if (advice.find()) {
            String clause = Objects.requireNonNullElse(advice.group(1), advice.group(2));
            return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
        }
        if (failure.isLoginRefused()) {
            return "Correct or renew the password, the token or the client's certificate.";
        }
        if (FailureReporter.isNotPermitted(failure)) {
            return "Grant the permissions that the backend's documentation lists. If the user may take only certain"
                    + " locks, add --prefix.";
        }
        if (causes.stream().anyMatch(SSLException.class::isInstance)) {
            return "Name a port on which the server speaks TLS, and set cert and key if it requires them.";
        }
        if (hasOtherObstacles) {
            return "Resolve the other findings first, because they can cause this one.";
        }
        return RetryPolicy.mayPass(failure)
                ? "Check that the server responds on this port, and whether it expects TLS. If it is only slow, raise"
                        + " LOCKER_REQUEST_TIMEOUT."
                : "Correct the file or the setting that the finding names.";
    }
}
