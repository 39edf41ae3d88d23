package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The documented commands create certificates that Python accepts, which verifies strictly since version 3.13. */
@Tag("ci")
class ManualsCertificatesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "docs/operate/server-security.md, openssl req, ```",
        "deploy/kubernetes/locker.yaml, names=, certify clients"
    })
    void passAStrictVerification(String file, String first, String end) throws IOException {
        Programs.need("openssl", "openssl");
        String text = Files.readString(Repository.here().root().resolve(file)).replaceAll("(?m)^#", "");
        int start = text.indexOf(first);
        String commands = text.substring(start, text.indexOf(end, start));

        String output = TestProcess.command(
                        "sh", "-ec", commands + "openssl verify -x509_strict -CAfile peers.ca peer.crt")
                .directory(folder)
                .environment("NAMESPACE", "shop")
                .run()
                .requireSuccess();

        assertThat(output).contains("peer.crt: OK");
    }
}
