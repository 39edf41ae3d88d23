package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.locker.internal.text.UserFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each backend treats a file of its address that cannot be used as a mistake in the configuration. */
@Tag("slow")
final class UnusableFilesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://HOST?passwordFile=",
                "rediss://HOST?ca=",
                "postgresql://me@HOST/db?passwordFile=",
                "postgresql://me@HOST/db?ca=",
                "mysql://me@HOST/db?passwordFile=",
                "mysql://me@HOST/db?ca=",
                "mongodb://me@HOST/db?passwordFile=",
                "mongodb://HOST/db?ca=",
                "etcd://me@HOST?passwordFile=",
                "etcds://HOST?ca=",
                "zookeeper://me@HOST?passwordFile=",
                "zookeepers://HOST?ca=",
                "rabbitmq://me@HOST?passwordFile=",
                "rabbitmqs://HOST?ca=",
                "kafka://me@HOST?sasl.mechanism=PLAIN&security.protocol=SASL_PLAINTEXT&passwordFile=",
                "kafka://HOST?ca=",
                "kafka://HOST?config=",
                "locker://HOST?tokenFile=",
                "lockers://HOST?ca=",
                "kubernetes://HOST?tokenFile=",
                "kubernetes:?kubeconfig=",
                "dynamodb://id@locks?region=us-east-1&endpoint=http://HOST&passwordFile=",
                "dynamodb://id:dummy@locks?region=us-east-1&endpoint=https://HOST&ca="
            })
    void aMissingOversizedOrMalformedFileExitsWith78(String address, @TempDir Path folder) throws IOException {
        Path oversized = folder.resolve("oversized");
        try (RandomAccessFile sparse = new RandomAccessFile(oversized.toFile(), "rw")) {
            sparse.setLength(UserFile.MAX_BYTES + 1L);
        }
        Path malformed = Files.writeString(folder.resolve("malformed"), "\n[ not: " + '\\' + "usable");
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            for (Path file : List.of(folder.resolve("missing"), oversized, malformed)) {
                String at = address.replace("HOST", "127.0.0.1:" + silent.getLocalPort()) + file;

                RuntimeException failure = catchRuntimeException(
                        () -> CliLockerFactory.open(at, Duration.ofMinutes(1)).close());

                assertThat(FailureReporter.exitCode(failure))
                        .as("%s: %s", at, failure)
                        .isEqualTo(ExitCode.CONFIGURATION);
                assertThat(failure).hasMessageContaining(file.toString());
            }
        }
    }
}
