package io.locker.remote;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Says in our words why two did not trust each other. */
final class TlsErrors {
    private TlsErrors() {}

    /** Returns a sentence, from the innermost cause that says enough; null if it was something else. */
    static @Nullable String sentence(Throwable why) {
        String sentence = null;
        for (Throwable cause = why; cause != null; cause = cause.getCause()) {
            String inner = of(cause);
            sentence = inner == null ? sentence : inner;
        }
        return sentence;
    }

    private static @Nullable String of(Throwable cause) {
        if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
            return "The certificate of Locker's server has expired or is not yet valid.";
        }
        if (cause instanceof CertPathBuilderException) {
            return "The certificate of Locker's server is not trusted; name its authority with the parameter ca.";
        }
        String said = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        if (said.contains("this port requires tls")) {
            return "Locker's server requires TLS; begin the address with lockers://.";
        }
        if (cause instanceof CertificateException
                && (said.contains("subject alternative") || said.contains("no name"))) {
            return "The certificate of Locker's server is for another host.";
        }
        if (cause instanceof SSLException && said.contains("alert")) {
            return "Locker's server does not accept this client's certificate, or requires one.";
        }
        if (cause instanceof SSLException && said.contains("not an ssl/tls record")) {
            return "Locker's server does not use TLS at this address; begin the address with locker://.";
        }
        return cause instanceof SSLException ? "The TLS handshake with Locker's server failed." : null;
    }
}
