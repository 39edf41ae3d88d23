package io.locker.server.command;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The server's settings, in the order in which the help lists them. */
enum Setting {
    DATA(
            "DIR",
            "",
            "The directory for this node's copy of the log. Default: `locker/server` under `XDG_STATE_HOME`, or"
                    + " else under `~/.local/state`."),
    HOST("HOST", "127.0.0.1", "The host name or IP address at which clients and other nodes reach this node."),
    LISTEN("HOST", "", "The host name or IP address to listen on. Default: the value of `host`."),
    GRPC_PORT("PORT", "7420", "The port for gRPC clients."),
    HTTP_PORT("PORT", "7421", "The port for HTTP clients."),
    PEER_PORT(
            "PORT",
            "7422",
            "The port for other nodes. The host and this port identify the node, so neither may change."),
    NODES(
            "LIST",
            "",
            "A comma-separated list of all nodes, including this one, each as `host:peer/grpc/http`. Omitted ports"
                    + " take their defaults. Default: a single node."),
    DOMAIN(
            "NAME",
            "",
            "A DNS domain that a new cluster appends to the host names in `host` and `nodes`. A cluster that began"
                    + " without it keeps its names."),
    JOIN("true|false", "false", "Whether this node waits to be added to an existing cluster."),
    CLUSTER(
            "NAME",
            "",
            "A previously unused name for a restored cluster. Set it for the restore, and on nodes that `join`"
                    + " later. The node stores it with its data."),
    /** The default is longer than the pauses of a healthy node under load, yet two rounds fit into two seconds. */
    ELECTION_TIMEOUT_MS(
            "NUMBER",
            "500",
            "How many milliseconds the leader may be silent before an election starts. Use the same value on all"
                    + " nodes."),
    TLS_CERT("FILE", "", "The PEM certificate chain that this node presents to clients. Default: no TLS."),
    TLS_KEY("FILE", "", "The unencrypted PEM key for `tls-cert`."),
    TLS_CA("FILE", "", "The CA certificates for verifying clients. Default: the node requests no client certificate."),
    TLS_CLIENTS(
            "want|require",
            "want",
            "Whether a client certificate is optional or required. Applies only with `tls-ca`."),
    PEER_CERT(
            "FILE",
            "",
            "The PEM certificate that this node presents to other nodes. It must match `host`. Default: no TLS"
                    + " between nodes."),
    PEER_KEY("FILE", "", "The unencrypted PEM key for `peer-cert`."),
    PEER_CA("FILE", "", "The CA certificates for verifying nodes. These CAs must sign node certificates only."),
    ACCESS_RULES("FILE", "", "The access rules. Default: everyone has full access."),
    ACCESS_TOKENS("FILE", "", "The hashes of users' access tokens. Default: users log in with certificates."),
    AUDIT_FILE("FILE", "", "A file for the audit log, which also goes to the logger `io.locker.audit`."),
    HTTP_HOSTS(
            "LIST",
            "",
            "Extra host names to accept over HTTP, such as a proxy's, separated by commas. `*.example.org` matches"
                    + " any subdomain. Applies only without `access-rules`."),
    HTTP_MAX_WAIT(
            "TIME",
            "50s",
            "How long one HTTP request waits for a lock before the node answers 202."
                    + " Set it below the timeout of a proxy."),
    HTTP_IDLE_TIMEOUT(
            "TIME", "2m", "How long an idle HTTP connection stays open. Set it above the idle timeout of a proxy."),
    UI(
            "off|read|break",
            "off",
            "Whether the node serves the web page at `/ui/` on its HTTP port. With `break`, which requires"
                    + " `access-rules`, users can also break locks there. Use the same value on all nodes."),
    UI_KEEP_OBSERVING(
            "true|false",
            "false",
            "Whether the leader observes the locks while nobody views the web page, so that the page knows how long"
                    + " waits have lasted. Requires `ui`."),
    INSECURE("true|false", "false", "Whether this node may accept remote connections without TLS and access control."),
    LOG_FORMAT("text|json", "text", "The format of the log on standard error."),
    LOG_HOLDS("true|false", "false", "Whether the leader logs each grant and each end of a hold.");

    private static final String VARIABLES = "LOCKER_SERVER_";

    private final String value;
    private final String usual;
    private final String meaning;

    Setting(String value, String usual, String meaning) {
        this.value = value;
        this.usual = usual;
        this.meaning = meaning;
    }

    /** Returns the name used in a settings file and, after two dashes, on the command line. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name of the environment variable. */
    String variable() {
        return VARIABLES + name();
    }

    /** Returns the placeholder for the value in help texts. */
    String value() {
        return value;
    }

    /** Returns the default value; empty if the description explains it. */
    String usual() {
        return usual;
    }

    String meaning() {
        return meaning;
    }

    boolean isSwitch() {
        return value.equals("true|false");
    }

    static Optional<Setting> of(String key) {
        return Stream.of(values()).filter(one -> one.key().equals(key)).findFirst();
    }
}
