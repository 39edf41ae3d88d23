package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the examples in the HTTP API's documentation run, and print what the page shows. */
@Timeout(180)
@Tag("ci")
class HttpDocumentationTest {
    private static final Path PAGE = Path.of("../docs/reference/http-api.md");
    private static final Pattern FENCE = Pattern.compile("(?ms)^```(sh|json)\n(.*?)^```$");
    private static final String END = "--- end of an example ---";

    /** An example's commands and expected output. An empty output is not checked. */
    private record Example(String commands, String answer) {}

    private static List<Example> examples() throws Exception {
        List<Example> examples = new ArrayList<>();
        Matcher fence = FENCE.matcher(Files.readString(PAGE));
        while (fence.find()) {
            if (fence.group(1).equals("sh")) {
                examples.add(new Example(fence.group(2), ""));
            } else {
                Example last = examples.remove(examples.size() - 1);
                examples.add(new Example(last.commands(), fence.group(2)));
            }
        }
        return examples;
    }

    @Test
    void theExamplesPrintTheDocumentedOutput(@TempDir Path root) throws Exception {
        Programs.need("curl", "curl");
        List<Example> examples = examples();
        assertThat(examples).hasSizeGreaterThan(10);
        try (HttpCluster scene = HttpCluster.alone(root.resolve("nodes"))) {
            StringBuilder script = new StringBuilder("set -euo pipefail\n");
            examples.forEach(example -> script.append(example.commands().replace("http://127.0.0.1:7421", scene.url(0)))
                    .append("echo\necho '" + END + "'\n"));
            List<String> printed = List.of(run(root, script.toString()).split(Pattern.quote(END), -1));
            for (int i = 0; i < examples.size(); i++) {
                assertThat(sameEachTime(printed.get(i)))
                        .as(examples.get(i).commands())
                        .isEqualTo(sameEachTime(examples.get(i).answer()));
            }
        }
    }

    @Test
    void theScriptStopsIfTheLockIsBusy(@TempDir Path root) throws Exception {
        Programs.need("curl", "curl");
        String taking = examples().stream()
                .map(Example::commands)
                .filter(commands -> commands.contains("backup/acquire"))
                .findFirst()
                .orElseThrow()
                .replace("10s", "1ms");
        try (HttpCluster scene = HttpCluster.alone(root.resolve("nodes"))) {
            String script = "at=" + scene.url(0) + "\ntake() (\n" + taking + ")\ntake; take || echo stopped\n";

            assertThat(run(root, script)).containsOnlyOnce("\"state\":\"held\"").endsWith("stopped\n");
        }
    }

    private static String run(Path root, String script) throws Exception {
        Path file = Files.writeString(root.resolve("examples.sh"), script);
        return TestProcess.command("/bin/bash", file.toString()).run().requireSuccess();
    }

    /** Removes the values that vary between runs, and normalizes line breaks. */
    private static String sameEachTime(String answer) {
        return answer.replaceAll("\\s*\n\\s*", "")
                .replaceAll("(hold|client)\\.(\\d+)\\.[^\"]+", "$1.$2.word")
                .replaceAll("\"token\":\"\\d+\"", "\"token\":\"N\"")
                .replaceAll("InMillis\":\\d+", "InMillis\":N")
                .replaceAll("heldForMillis\":\\d+", "heldForMillis\":N");
    }
}
