package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCompressor;
import io.locker.spi.BackendUri;
import io.locker.versioned.StorePassword;
import java.lang.reflect.Field;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MongoAddressTest {
    private static MongoAddress parse(String address) {
        return MongoAddress.of(MongoTestStore.request(address, MongoTestStore.TIMEOUT));
    }

    private static MongoClientSettings settings(String text) {
        MongoAddress address = parse(text);
        return address.settings(
                address.authority().password().map(StorePassword::read).orElse(null), null, MongoTestStore.TIMEOUT);
    }

    @Test
    void theDatabaseAndTheCollectionHaveDefaults() {
        assertThat(parse("mongodb://127.0.0.1").namespace()).hasToString("locker.locker");
        assertThat(parse("mongodb://127.0.0.1/shop?COLLECTION=locks").namespace())
                .hasToString("shop.locks");
    }

    @Test
    void aPasswordNeedsNoEncodingAndIsNeverShown() {
        String address = "mongodb://ann:s@c:r/e+t%20!@127.0.0.1:1,[::1]/shop?authsource=admin";

        assertThat(settings(address).getCredential()).satisfies(login -> {
            assertThat(login.getPassword()).isEqualTo("s@c:r/e+t !".toCharArray());
            assertThat(login.getSource()).isEqualTo("admin");
        });
        assertThat(parse(address)).hasToString("mongodb://127.0.0.1:1,[::1]/shop");
    }

    @Test
    void anApplicationsConcernsAndPoolSettingsAreIgnored() {
        assertThat(settings("mongodb://127.0.0.1/?w=0&readPreference=secondary&maxPoolSize=1&timeoutMS=1"))
                .isEqualTo(settings("mongodb://127.0.0.1"));
    }

    @Test
    void anSrvAddressIsLookedUpOnlyToConnect() {
        MongoAddress address = parse("mongodb+srv://p1.locks.test/?retryWrites=true&w=majority&appName=Shop");
        assertThat(LoopbackDns.QUERIES).doesNotContain("TXT p1.locks.test");
        assertThat(address.tls()).isNotNull();

        MongoClientSettings settings = address.settings(null, null, MongoTestStore.TIMEOUT);

        assertThat(settings.getClusterSettings().getRequiredReplicaSetName()).isEqualTo("locks");
        assertThat(settings.getSslSettings().isEnabled()).isTrue();
        assertThat(settings.getApplicationName()).isEqualTo("Shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mongodb:shop                                                | must name a host
            mongodb://ann:secret@127.0.0.1:0                            | valid hosts
            mongodb://ann@127.0.0.1                                     | user:password
            mongodb://ann:secret@127.0.0.1/local                        | other than admin
            mongodb://ann:secret@a.eu-west-1.docdb.amazonaws.com:27017  | DocumentDB is not supported
            mongodb://127.0.0.1/?tlsCertificateKeyFilePassword=secret   | no encrypted key
            mongodb://127.0.0.1/?collection=a&collection=b              | repeated
            mongodb://127.0.0.1/?proxyPassword=secret                   | proxyHost
            mongodb://127.0.0.1/shop.locks                              | valid name
            mongodb://127.0.0.1/?collection=system.locks                | collection=system.locks
            mongodb://127.0.0.1/?replicaSett=locks                      | parameter=replicaSett
            mongodb://127.0.0.1/?3t.ssh=true&3t.sshPassword=secret      | no SSH tunnel
            mongodb://ann@127.0.0.1/?authMechanism=DEFAULT              | user:password
            mongodb://127.0.0.1/?tls=ture                               | true or false
            mongodb://127.0.0.1/?tls=false&ca=ca.pem                    | true with ca
            mongodb://127.0.0.1/?passwordFile=file                      | must include a user
            mongodb://ann:secret@127.0.0.1:1,[::1]/?directConnection=true | multiple hosts
            mongodb+srv://ann:secret@p2.locks.test:27017                | port
            mongodb://a:b@127.0.0.1/?authMechanismProperties=secret     | rejects the address
            """)
    void aWrongAddressIsExplainedWithoutItsSecrets(String address, String explanation) {
        assertThatThrownBy(() -> parse(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(explanation)
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @Test
    void everyOptionOfTheDriverIsKnown() throws ReflectiveOperationException {
        Field options = ConnectionString.class.getDeclaredField("ALL_KEYS");
        options.setAccessible(true);

        assertThat((Set<?>) options.get(null))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(
                                MongoParameters.normalize(BackendUri.parse("mongodb://127.0.0.1/?" + name + "=1"))
                                        .parameters())
                        .hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "compressors=zlib&zlibCompressionLevel=6",
                "localThresholdMS=7&serverMonitoringMode=poll",
                "tls=true&tlsInsecure=true&tls=true&",
                "w=majority;replicaSet=locks;authSource=users",
                "proxyHost=127.0.0.1&proxyUsername=ann&proxyPassword=a%26b",
                "readPreference=nearest&readPreferenceTags=dc:a&readPreferenceTags="
            })
    void anOptionMeansWhatItMeansToTheDriver(String options) {
        String address = "mongodb://ann:secret@127.0.0.1/shop?" + options;
        MongoClientSettings expected = MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(address))
                .build();

        assertThat(settings(address))
                .returns(expected.getCredential(), MongoClientSettings::getCredential)
                .returns(expected.getClusterSettings(), MongoClientSettings::getClusterSettings)
                .returns(expected.getServerSettings(), MongoClientSettings::getServerSettings)
                .returns(expected.getSslSettings(), MongoClientSettings::getSslSettings)
                .returns(expected.getCompressorList(), MongoClientSettings::getCompressorList)
                .returns(
                        expected.getSocketSettings().getProxySettings(),
                        all -> all.getSocketSettings().getProxySettings());
    }

    @Test
    void aCompressorWithoutItsLibraryIsLeftOut() {
        assertThat(settings("mongodb://127.0.0.1/?compressors=snappy,zstd,zlib").getCompressorList())
                .containsExactly(MongoCompressor.createZlibCompressor());
    }

    @Test
    void thePathAdminNamesOnlyTheDatabaseOfTheUser() {
        String address = "mongodb://ann:secret@127.0.0.1/admin";

        assertThat(parse(address).namespace()).hasToString("locker.locker");
        assertThat(settings(address).getCredential())
                .matches(login -> login.getSource().equals("admin"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "&authMechanism=DEFAULT",
                "&authmechanism=default",
                "&authMechanism=",
                ";3t.uriVersion=3",
                "&3t.uriVersion=3&3t.connection.name=My+shop&3t.databases=admin,shop&3t.ssh=false"
            })
    void whatCompassAndStudio3tAddIsIgnored(String added) {
        String address = "mongodb://ann:secret@127.0.0.1/shop?authSource=admin";

        assertThat(settings(address + added)).isEqualTo(settings(address));
    }
}
