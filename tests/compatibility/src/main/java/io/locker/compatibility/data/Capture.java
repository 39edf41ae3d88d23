package io.locker.compatibility.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Runs the {@link Scenario} on ZooKeeper, etcd or NIS, and copies the raw contents of the server. */
final class Capture {

    private static final String ROOT = "/released";

    private Capture() {}

    /** Takes the kind of server, the output directory, and a scratch directory. */
    public static void main(String[] args) throws Exception {
        Path out = Path.of(args[1]);
        switch (args[0]) {
            case "zookeeper" -> zooKeeper(out);
            case "etcd" -> etcd(out);
            default -> nis(out, Path.of(args[2]));
        }
    }

    /** Runs the scenario in a process of its own. */
    static void run(String address, Path out) throws Exception {
        String classPath = System.getProperty("java.class.path");
        Process scenario = new ProcessBuilder(
                        "java", "-cp", classPath, Scenario.class.getName(), address, out.toString())
                .inheritIO()
                .start();
        if (scenario.waitFor() != 0) {
            throw new IllegalStateException("The scenario failed. address=" + address);
        }
    }

    @SuppressWarnings("try") // ZooKeeper's close() can be interrupted, which would only end this program.
    private static void zooKeeper(Path out) throws Exception {
        try (TestServer server = TestServers.own(ZooKeeperLaunchConfig.PLAIN);
                ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.port(), 30_000, event -> {})) {
            run(server.url() + ROOT, out);
            List<String> lines = new ArrayList<>();
            addTree(client, ROOT, lines);
            Files.write(out.resolve("values.txt"), lines);
        }
    }

    private static void addTree(ZooKeeper client, String path, List<String> lines) throws Exception {
        Stat stat = new Stat();
        byte[] data = client.getData(path, false, stat);
        lines.add(line(stat.getMzxid(), path, data == null ? "" : new String(data, UTF_8)));
        for (String child : client.getChildren(path, false).stream().sorted().toList()) {
            addTree(client, path + "/" + child, lines);
        }
    }

    private static void etcd(Path out) throws Exception {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN)) {
            run(server.url() + ROOT, out);
            HttpRequest all = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/v3/kv/range"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"AA==\",\"range_end\":\"AA==\","
                            + "\"sort_order\":\"ASCEND\",\"sort_target\":\"CREATE\"}"))
                    .build();
            String json = HttpClient.newHttpClient()
                    .send(all, HttpResponse.BodyHandlers.ofString())
                    .body();
            List<String> lines = Pattern.compile("\\{\"key\":[^}]*}")
                    .matcher(json)
                    .results()
                    .map(match -> line(
                            Long.parseLong(field(match.group(), "mod_revision")),
                            new String(Base64.getDecoder().decode(field(match.group(), "key")), UTF_8),
                            new String(Base64.getDecoder().decode(field(match.group(), "value")), UTF_8)))
                    .toList();
            Files.write(out.resolve("values.txt"), lines);
        }
    }

    private static String field(String json, String name) {
        return Pattern.compile('"' + name + "\":\"([^\"]*)")
                .matcher(json)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    private static String line(long revision, String key, String value) {
        return revision + " "
                + URLEncoder.encode(key.substring(ROOT.length()), UTF_8).replace("%2F", "/") + " "
                + URLEncoder.encode(value, UTF_8);
    }

    private static void nis(Path out, Path scratch) throws Exception {
        Path secret = Files.writeString(scratch.resolve("secret"), "0123456789abcdef".repeat(2) + "\n");
        List<String> accounts = io.locker.nis.NisAccounts.passwdLines(secret, 59_999, Instant.now());
        try (TestServer server = TestServers.own(NisLaunchConfig.master(accounts, List.of()))) {
            run(server.url() + "?secretFile=" + secret, out);
            Files.write(
                    out.resolve("passwd"), Files.readAllLines(server.directory().resolve("source/passwd")));
        }
    }
}
