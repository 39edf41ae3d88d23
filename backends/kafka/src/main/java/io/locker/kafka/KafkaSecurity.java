package io.locker.kafka;

import io.locker.internal.credentials.Credentials;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendUri;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * Passes the credentials and the PEM files of an address to Kafka's clients. They get plug-ins instead of values, so
 * that each new connection uses the current password and certificate.
 */
final class KafkaSecurity {
    private static final String PROTOCOL = CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
    private static final String TLS_SETTING = "locker.tls";
    private static final String LOGIN_SETTING = "locker.login";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final Map<String, String> LOGIN_MODULES = Map.of(
            "PLAIN", "org.apache.kafka.common.security.plain.PlainLoginModule",
            "SCRAM-SHA-256", SCRAM,
            "SCRAM-SHA-512", SCRAM);

    private final BackendUri uri;
    private final @Nullable Credentials login;
    private final @Nullable TlsOptions tls;

    KafkaSecurity(BackendUri uri, @Nullable Credentials login) {
        this.uri = uri;
        this.login = login;
        boolean hasFiles = TlsOptions.PARAMETERS.stream().anyMatch(uri.parameters()::containsKey);
        tls = hasFiles ? TlsOptions.of(uri, true, uri.scheme()) : null;
    }

    /** Reads the files and the password. Once that has succeeded, it cannot fail later on one of Kafka's threads. */
    void load() {
        if (tls != null) {
            tls.load();
        }
        if (login != null) {
            login.password();
        }
    }

    String loginHint() {
        return login == null ? "" : login.hint();
    }

    /** Returns the user's settings together with those for the login and for TLS. */
    Map<String, Object> addTo(Map<String, String> given) {
        Map<String, Object> settings = new HashMap<>(given);
        if (login != null) {
            String module = LOGIN_MODULES.get(given.getOrDefault(SaslConfigs.SASL_MECHANISM, ""));
            require(
                    module != null,
                    "Credentials in the address require sasl.mechanism=PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.");
            require(
                    !given.containsKey(SaslConfigs.SASL_JAAS_CONFIG),
                    "Credentials must be set either in the address or in sasl.jaas.config, not both.");
            settings.putIfAbsent(PROTOCOL, "SASL_SSL");
            require(
                    hasProtocol(settings, "SASL_.*"),
                    "Credentials in the address require a security.protocol with SASL.");
            settings.put(SaslConfigs.SASL_JAAS_CONFIG, module + " required;");
            settings.put(SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS, LoginHandler.class);
            settings.put(LOGIN_SETTING, login);
        }
        if (tls != null) {
            require(
                    given.keySet().stream().noneMatch(name -> name.matches("ssl\\.(keystore|truststore|engine)\\..*")),
                    "The parameters ca, cert and key cannot be combined with Kafka's own key store or trust store.");
            settings.putIfAbsent(PROTOCOL, "SSL");
            require(usesTls(settings), "The parameters ca, cert and key need a security.protocol with SSL.");
            settings.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, EngineFactory.class);
            settings.put(TLS_SETTING, tls);
        }
        return Map.copyOf(settings);
    }

    static boolean usesTls(Map<String, Object> settings) {
        return hasProtocol(settings, ".*SSL");
    }

    private static boolean hasProtocol(Map<String, Object> settings, String pattern) {
        return String.valueOf(settings.get(PROTOCOL)).strip().matches("(?i)" + pattern);
    }

    private void require(boolean condition, String sentence) {
        if (!condition) {
            throw new IllegalArgumentException(sentence + " address=" + uri);
        }
    }

    /** Supplies the user and the current password. Public because Kafka instantiates it. */
    public static final class LoginHandler implements AuthenticateCallbackHandler {
        private Credentials login = Credentials.NONE;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            login = (Credentials) Objects.requireNonNull(settings.get(LOGIN_SETTING));
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(login.user());
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword(
                            Objects.requireNonNull(login.password()).toCharArray());
                } else {
                    throw new UnsupportedCallbackException(callback);
                }
            }
        }

        @Override
        public void close() {}
    }

    /** Creates TLS engines from the current PEM files. Public because Kafka instantiates it. */
    public static final class EngineFactory implements SslEngineFactory {
        private Map<String, ?> settings = Map.of();

        @Override
        public void configure(Map<String, ?> settings) {
            this.settings = settings;
        }

        @Override
        public SSLEngine createClientSslEngine(String host, int port, @Nullable String endpointIdentification) {
            TlsOptions tls = (TlsOptions) Objects.requireNonNull(settings.get(TLS_SETTING));
            SSLEngine engine = tls.load().context().createSSLEngine(host, port);
            engine.setUseClientMode(true);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(endpointIdentification);
            if (settings.get(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG) instanceof List<?> names && !names.isEmpty()) {
                parameters.setProtocols(names.stream().map(String::valueOf).toArray(String[]::new));
            }
            if (settings.get(SslConfigs.SSL_CIPHER_SUITES_CONFIG) instanceof List<?> names && !names.isEmpty()) {
                parameters.setCipherSuites(names.stream().map(String::valueOf).toArray(String[]::new));
            }
            engine.setSSLParameters(parameters);
            return engine;
        }

        @Override
        public SSLEngine createServerSslEngine(String host, int port) {
            throw new UnsupportedOperationException("This factory serves only clients.");
        }

        @Override
        public boolean shouldBeRebuilt(Map<String, Object> nextSettings) {
            return false;
        }

        @Override
        public Set<String> reconfigurableConfigs() {
            return Set.of();
        }

        @Override
        public @Nullable KeyStore keystore() {
            return null;
        }

        @Override
        public @Nullable KeyStore truststore() {
            return null;
        }

        @Override
        public void close() {}
    }
}
