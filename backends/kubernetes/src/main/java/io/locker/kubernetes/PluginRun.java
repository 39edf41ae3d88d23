package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.credentials.CredentialsDelayed;
import io.locker.kubernetes.LoginSource.Identity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** One run of a kubeconfig's credential plugin, without input. No message quotes its arguments or its output. */
final class PluginRun {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;
    private static final int MAX_ERROR_BYTES = 1_000;

    /**
     * How a plugin is started.
     *
     * @param variables what is added to the environment of this process
     * @param installHint the kubeconfig's advice if the program is missing
     */
    record Command(List<String> words, Map<String, String> variables, String installHint) {
        @Override
        public String toString() {
            return "command=" + words.getFirst();
        }
    }

    /** What a plugin returns. The expiry is {@link Instant#MAX} if it states none. */
    record Credential(Identity identity, Instant expiry) {}

    private final Command command;
    private final ByteArrayOutputStream errorOutput = new ByteArrayOutputStream();
    private final CompletableFuture<Credential> result = new CompletableFuture<>();

    PluginRun(Command command) {
        this.command = command;
    }

    /** Fails only with {@link BackendUnavailableException}. */
    CompletableFuture<Credential> result() {
        return result;
    }

    /** Runs the plugin to its end, and completes the result. */
    void run() {
        try {
            result.complete(parse(Node.ofJson(output(start()))));
        } catch (BackendUnavailableException e) {
            result.completeExceptionally(e);
        } catch (IOException e) {
            result.completeExceptionally(failure("The output of the credential plugin cannot be read.", ""));
        }
    }

    private Process start() {
        try {
            ProcessBuilder builder = new ProcessBuilder(command.words);
            builder.environment().putAll(command.variables);
            Process process = builder.start();
            CompletableFuture<?> _ = result.whenComplete((credential, failure) -> {
                if (failure != null) {
                    List<ProcessHandle> children = process.descendants().toList();
                    process.toHandle().destroyForcibly();
                    children.forEach(ProcessHandle::destroyForcibly);
                }
            });
            return process;
        } catch (IOException | IllegalArgumentException mayQuoteAVariable) {
            throw failure(
                    "The credential plugin cannot be started; check that it is installed and executable.",
                    command.installHint.isBlank() ? "" : " installHint=" + oneLine(command.installHint));
        }
    }

    private String output(Process process) throws IOException {
        process.getOutputStream().close();
        CompletableFuture<Void> errorsRead = CompletableFuture.runAsync(
                () -> readErrors(process), task -> DaemonThreads.start("locker-kubernetes-plugin", task));
        byte[] output;
        try (InputStream stream = process.getInputStream()) {
            output = stream.readNBytes(MAX_OUTPUT_BYTES + 1);
        }
        if (output.length > MAX_OUTPUT_BYTES) {
            throw failure("The output of the credential plugin is too large.", " maxBytes=" + MAX_OUTPUT_BYTES);
        }
        int exitCode = exitCode(process);
        if (exitCode != 0) {
            errorsRead.join();
            String message =
                    "The credential plugin failed; check that kubectl can log in." + fields(" exitCode=" + exitCode);
            // A shell has these codes for a program that it cannot start. Any other may be due to the identity
            // provider.
            throw exitCode == 126 || exitCode == 127
                    ? BackendUnavailableException.lasting(message, null)
                    : CredentialsDelayed.error(message, null);
        }
        return new String(output, UTF_8);
    }

    private int exitCode(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unfinished();
        }
    }

    /** Keeps the beginning as it arrives, because a plugin that hangs has often printed what it waits for. */
    private void readErrors(Process process) {
        try (InputStream stream = process.getErrorStream()) {
            for (int next = stream.read(); next >= 0; next = stream.read()) {
                if (errorOutput.size() < MAX_ERROR_BYTES) {
                    errorOutput.write(next);
                }
            }
        } catch (IOException ended) {
            // The messages use what has been read.
        }
    }

    /** Reads an {@code ExecCredential}, whose status has the same fields in all its versions. */
    Credential parse(Node output) {
        Node status = output.get("status");
        Identity identity = new Identity(
                status.text("clientCertificateData"), status.text("clientKeyData"), status.text("token"), null);
        if (identity.token().isEmpty() && identity.certificate().isEmpty()) {
            throw failure("The credential plugin printed no ExecCredential with a token or a certificate.", "");
        }
        try {
            String expiry = status.text("expirationTimestamp");
            return new Credential(identity, expiry.isEmpty() ? Instant.MAX : Instant.parse(expiry));
        } catch (DateTimeParseException e) {
            throw failure("The credential plugin printed an invalid expirationTimestamp.", "");
        }
    }

    /** Kills the plugin, unless it has finished. */
    void abort() {
        result.completeExceptionally(unfinished());
    }

    BackendUnavailableException unfinished() {
        return CredentialsDelayed.error(
                "The credential plugin did not finish in time; check that kubectl can log in." + fields(""), null);
    }

    private BackendUnavailableException failure(String sentence, String more) {
        return BackendUnavailableException.lasting(sentence + fields(more), null);
    }

    private String fields(String more) {
        String errors = oneLine(errorOutput.toString(UTF_8));
        return " " + command + more + (errors.isEmpty() ? "" : " stderr=" + errors);
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    }
}
