package io.locker.server.process;

import io.locker.server.process.ClientProgram.Language;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A directory outside the checkout in which the clients for Python and Node are installed, without a registry. */
record ClientInstallation(Path directory, Interpreters interpreters) {
    static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    /** The programs that run the clients. */
    record Interpreters(String python, String node) {
        static Interpreters ofSystem() {
            return new Interpreters(Programs.need("python", "python3").toString(), ScriptProcess.node());
        }

        static Interpreters provisioned(String pythonKind) {
            return new Interpreters(provisionedProgram(pythonKind, "bin/python3"), ScriptProcess.node());
        }
    }

    /** Finds a program that {@code .ci/provision --full} installs, or skips the test. */
    static String provisionedProgram(String kind, String path) {
        return Programs.need(kind, "/opt/locker-test/" + kind + "/" + path).toString();
    }

    /** Installs both packages, and the programs of {@link ClientProgram}. */
    static ClientInstallation create(Path directory, Interpreters interpreters) throws IOException {
        ClientInstallation installation = new ClientInstallation(directory, interpreters);
        installation.pip("--target", ".", CHECKOUT + "/clients/python");
        installation.installAsTheNodeReadmeSays();
        for (String script : List.of("scenario.py", "scenario.mjs")) {
            try (InputStream in = Objects.requireNonNull(ClientProgram.class.getResourceAsStream(script))) {
                Files.copy(in, directory.resolve(script));
            }
        }
        return installation;
    }

    /** Runs {@code pip install}. */
    void pip(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(Programs.need("pip", "pip3").toString(), "install", "--no-index"));
        command.addAll(List.of(arguments));
        TestProcess.command(command).directory(directory).run().requireSuccess();
    }

    /** Also runs {@code npm ci}, so each test uses the package as a program's own build would install it. */
    void installAsTheNodeReadmeSays() throws IOException {
        Programs.need("npm", "npm");
        Files.writeString(directory.resolve("package.json"), "{}");
        String install = Files.readAllLines(CHECKOUT.resolve("clients/node/README.md")).stream()
                .filter(line -> line.startsWith("npm install"))
                .findFirst()
                .orElseThrow();
        TestProcess.command("sh", "-ec", install.replace("/path/to", "\"$CHECKOUT\"") + "\nnpm ci")
                .directory(directory)
                .environment("CHECKOUT", CHECKOUT.toString())
                .environment("npm_config_offline", "true")
                .environment("npm_config_audit", "false")
                .run()
                .requireSuccess();
    }

    /** Copies a file of the checkout into this directory, and returns its name. */
    String copy(String file) throws IOException {
        Path source = CHECKOUT.resolve(file);
        return Files.copy(source, directory.resolve(source.getFileName())).toString();
    }

    /** Returns a command of an interpreter that finds the installed package. */
    TestProcess.Builder command(Language language, List<String> arguments) {
        List<String> command = new ArrayList<>(
                language == Language.PYTHON
                        ? List.of(interpreters.python, "-B", "-u", "-Xutf8")
                        : List.of(interpreters.node));
        command.addAll(arguments);
        return TestProcess.command(command).directory(directory);
    }
}
