package io.locker.cli.support;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.text.UnusableFileException;
import io.locker.internal.text.UserFile;
import io.locker.spi.BackendUri;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Examines the TLS files of an address after a failure, because some drivers report a bad file as an outage. */
final class TlsFileCheck {
    private TlsFileCheck() {}

    /** Returns the error of a file that no driver can use, or else the given failure. */
    static BackendUnavailableException explain(BackendUnavailableException failure, BackendUri uri) {
        if (UnusableFileException.caused(failure)) {
            return failure;
        }
        for (String parameter : List.of("ca", "cert", "key", "keyStore")) {
            Path file = uri.file(parameter).orElse(null);
            try {
                if (file != null && UserFile.check(file).isRegularFile()) {
                    requirePemOrDer(UserFile.bytes(file));
                }
            } catch (IOException e) {
                return UnusableFileException.error(
                        "A TLS file cannot be read. " + parameter + "=" + file + " detail=" + e.getMessage(), e);
            }
        }
        return failure;
    }

    /** Drivers differ in what they accept beyond that. DER begins with the tag of a sequence, which reads as a zero. */
    private static void requirePemOrDer(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (!text.contains("-BEGIN") && !text.startsWith("0")) {
            throw new IOException("The file is not in the PEM format.");
        }
    }
}
