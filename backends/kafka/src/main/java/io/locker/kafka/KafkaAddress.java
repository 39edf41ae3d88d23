package io.locker.kafka;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.text.UserFile;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendUri;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code kafka:} address.
 *
 * @param servers the bootstrap brokers, in the format of Kafka's clients
 * @param topic the topic whose partitions are the logs
 * @param access the settings of Kafka's own clients for connecting to the brokers
 */
record KafkaAddress(String servers, String topic, TopicRequirements shape, ClientSettings access) {
    private static final String PORT = ":9092";
    private static final String SNAPSHOTS = "-snapshots";
    private static final String UNREADABLE = "The Kafka client configuration file cannot be read. config=";
    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,230}");
    private static final Set<String> OWN =
            Set.of("partitions", "replication", "keep", "config", "ca", "cert", "key", PasswordSource.PARAMETER);
    private static final List<String> PASSED_ON = List.of("security.", "ssl.", "sasl.", "client.", "socket.");
    private static final int PARTITIONS = 8;
    private static final int COPIES = 3;
    private static final int MOST_PARTITIONS = 10_000;
    private static final Duration KEEP = Duration.ofHours(1);
    private static final Duration MAX_KEEP = Duration.ofDays(999_999_999);

    /**
     * The requirements for the topic.
     *
     * @param partitions the number of partitions; 0 if unspecified
     * @param copies the minimum number of replicas of each partition
     * @param keep the minimum time for which entries are retained after a snapshot covers them
     */
    record TopicRequirements(int partitions, int copies, Duration keep) {

        /** Returns the number of partitions for a new topic. */
        int partitionsToMake() {
            return partitions == 0 ? PARTITIONS : partitions;
        }

        /** Returns the number of in-sync replicas that an entry needs: a majority. */
        int copiesInStep() {
            return copies / 2 + 1;
        }
    }

    /** Settings of Kafka's clients. Not a record, so that nothing prints a password by accident. */
    static final class ClientSettings {
        private final BackendUri uri;
        private final KafkaSecurity security;
        private volatile Map<String, Object> settings;

        ClientSettings(BackendUri uri, KafkaSecurity security) {
            this.uri = uri;
            this.security = security;
            settings = security.addTo(access(uri));
            if (!usesTls()) {
                UnenforcedTls.check(uri, settings, "security.protocol=SSL or SASL_SSL");
            }
        }

        boolean usesTls() {
            return KafkaSecurity.usesTls(settings);
        }

        String loginHint() {
            return security.loginHint();
        }

        /** Reads the file again, so that a renewed password or certificate takes effect in a running client. */
        Map<String, Object> settings() {
            security.load();
            try {
                settings = security.addTo(access(uri));
            } catch (IllegalArgumentException e) {
                // The file is gone or being replaced, so its last contents apply.
            }
            return settings;
        }
    }

    /** Returns the name of the snapshot topic. */
    String snapshots() {
        return topic + SNAPSHOTS;
    }

    /** Reads an address. */
    static KafkaAddress of(BackendUri uri) {
        return of(uri, PasswordSource.of(uri));
    }

    /** Reads an address whose password comes from the given source, unless that is null. */
    static KafkaAddress of(BackendUri uri, @Nullable PasswordSource password) {
        Map<String, String> given = uri.parameters();
        Set<String> known = new TreeSet<>(OWN);
        given.keySet().stream().filter(KafkaAddress::isKafkas).forEach(known::add);
        uri.allowOnly(known);
        Authority authority = Authority.of(uri, "kafka://localhost:9092/locker");
        String topic = authority.rawPath().length() <= 1
                ? "locker"
                : authority.rawPath().substring(1);
        if (authority.rawHosts().isEmpty()) {
            throw new IllegalArgumentException(
                    "A Kafka address must name a broker, as in kafka://localhost:9092/locker. address=" + uri);
        }
        if (!TOPIC.matcher(topic).matches()) {
            throw new IllegalArgumentException(
                    "A Kafka topic name must consist of letters, digits, dots, underscores and hyphens. topic="
                            + topic);
        }
        TopicRequirements shape = new TopicRequirements(
                number(given, "partitions", 0, MOST_PARTITIONS),
                number(given, "replication", COPIES, 100),
                uri.duration("keep", TimeUnit.SECONDS, Duration.ZERO, MAX_KEEP).orElse(KEEP));
        KafkaSecurity security =
                new KafkaSecurity(uri, authority.userAndPassword(password).orElse(null));
        return new KafkaAddress(servers(authority.rawHosts()), topic, shape, new ClientSettings(uri, security));
    }

    private static boolean isKafkas(String parameter) {
        return PASSED_ON.stream().anyMatch(parameter::startsWith);
    }

    private static String servers(String text) {
        return Stream.of(text.split(",", -1))
                .map(server -> server.matches(".*:[0-9]+") ? server : server + PORT)
                .collect(Collectors.joining(","));
    }

    private static int number(Map<String, String> given, String name, int unlessSet, int most) {
        String text = given.get(name);
        if (text == null) {
            return unlessSet;
        }
        if (!text.matches("[1-9][0-9]{0,5}") || Integer.parseInt(text) > most) {
            throw new IllegalArgumentException(
                    "The parameter must be a number from 1 to " + most + ". " + name + '=' + text);
        }
        return Integer.parseInt(text);
    }

    private static Map<String, String> access(BackendUri uri) {
        Map<String, String> access = new LinkedHashMap<>();
        uri.file("config")
                .ifPresent(file ->
                        fromFile(file).forEach((key, value) -> access.put(String.valueOf(key), String.valueOf(value))));
        uri.parameters().forEach((key, value) -> {
            if (isKafkas(key)) {
                access.put(key, value);
            }
        });
        return access;
    }

    private static Properties fromFile(Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(UserFile.text(file)));
            return properties;
        } catch (IOException e) {
            throw new IllegalArgumentException(UNREADABLE + file + " detail=" + e.getMessage(), e);
        } catch (IllegalArgumentException mayQuoteALine) {
            throw new IllegalArgumentException(UNREADABLE + file);
        }
    }
}
