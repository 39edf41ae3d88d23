package io.locker.kubernetes;

import com.grack.nanojson.JsonWriter;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.proxy.Route;
import io.locker.internal.text.UnusableFileException;
import io.locker.kubernetes.Cluster.Endpoint;
import io.locker.kubernetes.LoginSource.Identity;
import io.locker.spi.HostPort;
import io.locker.versioned.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * One context of a list of kubeconfig files, in which the first definition of each name counts. A setting that would
 * change the route or the user, and that is not supported, is refused. No message quotes a file, which holds secrets.
 */
final class Kubeconfig {
    private static final int MAX_ALIASES = 10_000;
    private static final Pattern SERVER = Pattern.compile("(?i)https://([^/@?#]+)((?:/[!-~&&[^?#]]*?)?)/*");

    private final List<Path> files;
    private final List<Entry> documents;
    private final String contextName;
    private final Node context;
    private final Entry cluster;

    /** A part of a file. Its relative paths start at the file's directory. */
    private record Entry(Path file, Node node) {}

    /** Knows each spelling of null. YAML's core schema does too, but would turn the token 007 into 7. */
    private static final class SchemaWithAllNulls extends JsonSchema {
        private static final Set<String> NULLS = Set.of("~", "Null", "NULL");

        @Override
        public ScalarResolver getScalarResolver() {
            ScalarResolver json = super.getScalarResolver();
            return (text, isUnquoted) -> isUnquoted && NULLS.contains(text) ? Tag.NULL : json.resolve(text, isUnquoted);
        }
    }

    private Kubeconfig(List<Path> files, String wanted) {
        this.files = files;
        documents = files.stream().map(file -> new Entry(file, parse(file))).toList();
        contextName = !wanted.isEmpty()
                ? wanted
                : documents.stream()
                        .map(document -> document.node().text("current-context"))
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElse("");
        if (contextName.isEmpty()) {
            throw unusable("The kubeconfig has no current context; name one with the parameter context.", "");
        }
        context = find("context", contextName).node();
        cluster = find("cluster", context.text("cluster"));
    }

    /** Reads the given context, or the current one if the name is empty. */
    static Kubeconfig read(List<Path> files, String context) {
        return new Kubeconfig(files, context);
    }

    /** Reads the same context again, for renewed credentials. Those of another server are of no use. */
    Kubeconfig reread() {
        Kubeconfig fresh = new Kubeconfig(files, contextName);
        if (!fresh.endpoint().equals(endpoint())) {
            throw unusable("The context now names another server; restart the program to use it.", "");
        }
        return fresh;
    }

    private static Node parse(Path file) {
        try {
            // StoreFiles limits the size. The last of two equal keys counts.
            LoadSettings settings = LoadSettings.builder()
                    .setSchema(new SchemaWithAllNulls())
                    .setAllowDuplicateKeys(true)
                    .setCodePointLimit(Integer.MAX_VALUE)
                    .setMaxAliasesForCollections(MAX_ALIASES)
                    .setBufferSize(1 << 16)
                    .build();
            // Like kubectl, this ignores what follows the first document.
            for (Object first : new Load(settings).loadAllFromString(StoreFiles.text(file))) {
                return new Node(first);
            }
            return new Node(null);
        } catch (IOException e) {
            throw UnusableFileException.error(
                    "The kubeconfig cannot be read. kubeconfig=" + file + " detail=" + e.getMessage(), e);
        } catch (RuntimeException | StackOverflowError quotesTheFile) {
            String line = quotesTheFile instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark()
                            .map(mark -> " line=" + (mark.getLine() + 1))
                            .orElse("")
                    : "";
            throw UnusableFileException.error(
                    "The kubeconfig is not valid YAML or JSON. kubeconfig=" + file + line, null);
        }
    }

    private Entry find(String kind, String name) {
        List<Entry> all = documents.stream()
                .flatMap(document ->
                        document.node().list(kind + "s").stream().map(node -> new Entry(document.file(), node)))
                .toList();
        List<String> names =
                all.stream().map(entry -> entry.node().text("name")).toList();
        if (!names.contains(name)) {
            throw unusable("The kubeconfig lacks an entry.", " missing=" + kind + " name=" + name + " known=" + names);
        }
        Entry found = all.get(names.indexOf(name));
        return new Entry(found.file(), found.node().get(kind));
    }

    Endpoint endpoint() {
        Node node = cluster.node();
        Matcher url = SERVER.matcher(node.text("server").strip());
        HostPort server = (url.matches()
                        ? HostPort.parse(url.group(1), KubernetesAddress.HTTPS_PORT)
                        : Optional.<HostPort>empty())
                .orElseThrow(() -> unusable("The cluster's server must be an https:// URL without a user.", ""));
        String certifiedName = node.text("tls-server-name");
        return new Endpoint(server, certifiedName.isEmpty() ? server.host() : certifiedName, url.group(2));
    }

    Optional<Route> proxy() {
        String url = cluster.node().text("proxy-url");
        Optional<Route> route = Route.ofProxy(url);
        if (route.isEmpty() && !url.isEmpty()) {
            throw unusable(
                    "A proxy must have an http:// URL, or a socks5:// URL without a user.", " setting=proxy-url");
        }
        return route;
    }

    String namespace() {
        return context.text("namespace").isEmpty() ? "default" : context.text("namespace");
    }

    /** Returns the certificates to trust, in Base64; empty for the JVM's trust store. */
    String authority() {
        if (isOn(cluster.node(), "insecure-skip-tls-verify")) {
            throw unusable(
                    "Locker always verifies the server; name its authority in the kubeconfig or with the parameter ca.",
                    " setting=insecure-skip-tls-verify");
        }
        return pem(cluster, "certificate-authority");
    }

    Identity identity() {
        Entry user = find("user", context.text("user"));
        Node node = user.node();
        if (!node.text("as").isEmpty()) {
            throw unusable(
                    "Locker does not impersonate users; use a context with the user's own token.", " setting=as");
        }
        Identity identity = new Identity(
                pem(user, "client-certificate"),
                pem(user, "client-key"),
                node.text("token"),
                file(user, "tokenFile").orElse(null));
        if (identity.tokenFile() != null || !(identity.token() + identity.certificate()).isEmpty()) {
            return identity;
        }
        if (node.has("exec")) {
            return new Identity("", "", "", null, plugin(new Entry(user.file(), node.get("exec"))));
        }
        if (node.has("auth-provider")) {
            throw unusable(
                    "Locker does not support auth providers; use an exec plugin, or the parameter tokenFile.",
                    " setting=auth-provider");
        }
        throw unusable("The user has neither a token nor a client certificate.", " user=" + context.text("user"));
    }

    private PluginRun.Command plugin(Entry exec) {
        Node node = exec.node();
        String program = node.text("command");
        if (program.isEmpty() || node.text("apiVersion").isEmpty()) {
            throw unusable("A credential plugin needs a command and an apiVersion.", " setting=exec");
        }
        if (node.text("interactiveMode").equals("Always")) {
            throw unusable(
                    "The credential plugin needs input, which Locker cannot give; use the parameter tokenFile.",
                    " setting=interactiveMode");
        }
        List<String> words = new ArrayList<>();
        boolean isPath = program.contains("/") || program.contains(File.separator);
        words.add(isPath ? file(exec, "command").orElseThrow().toAbsolutePath().toString() : program);
        node.list("args").forEach(argument -> words.add(argument.text()));
        Map<String, String> variables = new HashMap<>();
        node.list("env").forEach(variable -> variables.put(variable.text("name"), variable.text("value")));
        Map<String, Object> spec = isOn(node, "provideClusterInfo")
                ? Map.of("interactive", false, "cluster", clusterInfo())
                : Map.of("interactive", false);
        try {
            variables.put(
                    "KUBERNETES_EXEC_INFO",
                    JsonWriter.string(
                            Map.of("apiVersion", node.text("apiVersion"), "kind", "ExecCredential", "spec", spec)));
        } catch (RuntimeException | StackOverflowError notJson) {
            throw unusable("The cluster's extension for the plugin cannot be written as JSON.", " setting=extensions");
        }
        return new PluginRun.Command(words, variables, node.text("installHint"));
    }

    private Map<String, Object> clusterInfo() {
        Map<String, Object> info = new TreeMap<>();
        for (String name : List.of("server", "tls-server-name", "proxy-url")) {
            info.put(name, cluster.node().text(name));
        }
        info.put("certificate-authority-data", pem(cluster, "certificate-authority"));
        info.values().removeIf(""::equals);
        for (Node extension : cluster.node().list("extensions")) {
            if (extension.text("name").equals("client.authentication.k8s.io/exec")) {
                extension.get("extension").value().ifPresent(config -> info.put("config", config));
            }
        }
        return info;
    }

    private static boolean isOn(Node node, String name) {
        return node.text(name).matches("(?i)true|yes|on");
    }

    private String pem(Entry entry, String name) {
        String inline = entry.node().text(name + "-data");
        return inline.isEmpty() ? file(entry, name).map(LoginSource::base64).orElse("") : inline;
    }

    private Optional<Path> file(Entry entry, String name) {
        String path = entry.node().text(name);
        try {
            return path.isEmpty() ? Optional.empty() : Optional.of(entry.file().resolveSibling(path));
        } catch (InvalidPathException e) {
            throw unusable("A setting of the kubeconfig is not a valid file path.", " setting=" + name);
        }
    }

    private BackendUnavailableException unusable(String sentence, String fields) {
        return UnusableFileException.error(
                sentence + fields + " context=" + contextName + " kubeconfig=" + files, null);
    }
}
