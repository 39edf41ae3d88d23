package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.process.ClientInstallation.Interpreters;
import io.locker.server.process.ClientProgram.Language;
import io.locker.server.remote.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packages for Python and Node with the tools that developers use on them. */
@Timeout(300)
@Tag("ci")
final class ClientToolsTest {
    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void anEditableInstallationLoadsTheSources() {
        ClientInstallation installation = new ClientInstallation(directory, Interpreters.ofSystem());
        installation.pip("--target", ".", "--editable", ClientInstallation.CHECKOUT + "/clients/python");

        String program = "import site; site.addsitedir('.'); import locker; print(locker.__file__)";
        assertThat(installation
                        .command(Language.PYTHON, List.of("-c", program))
                        .run()
                        .requireSuccess())
                .contains("clients/python/src/locker/__init__.py");
    }

    @Test
    void theVersionOfACheckoutChangesWithItsSources() {
        String program = """
                import os, shutil, subprocess, sys
                os.chdir(shutil.copytree(sys.argv[1], 'copy'))
                for change in '', '', '# changed':
                    with open('src/locker/_lock.py', 'a') as source:
                        source.write(change)
                    subprocess.run([sys.executable, '-c', 'import build_backend as b; print(b.build_wheel(".."))'])
                """;
        List<String> wheels = new ClientInstallation(directory, Interpreters.ofSystem())
                .command(Language.PYTHON, List.of("-c", program, ClientInstallation.CHECKOUT + "/clients/python"))
                .run()
                .requireSuccess()
                .lines()
                .toList();
        assertThat(wheels).hasSize(3).allMatch(wheel -> wheel.endsWith(".whl"));
        assertThat(wheels.get(0)).isEqualTo(wheels.get(1)).isNotEqualTo(wheels.get(2));
    }

    @Test
    @Tag("slow")
    void jestLoadsThePackageAtItsDefaults(@TempDir Path data) throws IOException {
        String jest = ClientInstallation.provisionedProgram("jest", "node_modules/.bin/jest");
        ClientInstallation installation = new ClientInstallation(directory, Interpreters.ofSystem());
        installation.installAsTheNodeReadmeSays();
        Files.writeString(directory.resolve("lock.test.js"), """
                const { BusyError, Client } = require('locker-client');

                test('a held lock is busy', async () => {
                    const client = new Client(process.env.LOCKER_URLS);
                    const hold = await client.acquire('jest');
                    await expect(client.acquire('jest', { waitMillis: 0 })).rejects.toBeInstanceOf(BusyError);
                    await hold[Symbol.asyncDispose]();
                }, 60_000);
                """);

        try (TestCluster cluster = TestCluster.start(data, 1)) {
            String output = installation
                    .command(Language.NODE, List.of(jest, "--cacheDirectory", "cache"))
                    .environment("LOCKER_URLS", "http://" + cluster.address(0).http())
                    .run()
                    .requireSuccess();
            assertThat(output).contains("1 passed").doesNotContain("did not exit");
        }
    }
}
