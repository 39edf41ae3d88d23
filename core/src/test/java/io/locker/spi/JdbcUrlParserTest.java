package io.locker.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code jdbc:} addresses are parsed and shown. */
final class JdbcUrlParserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            h2:mem:app;PASSWORD=QQ%ZZ'                            | h2:mem:app
            h2:tcp://db:9092/~/app;USER=me@corp;PASSWORD=QQ@ZZ    | h2:tcp://db:9092/~/app
            hsqldb:hsql://db/app?user=me&password=QQ?ZZ&&         | hsqldb:hsql://db/app
            derby:/var/app;bootPassword=QQ                        | derby:/var/app
            sqlserver://db:1433;password={QQ;ZZ@QQ};encrypt=true  | sqlserver://db:1433
            sqlserver://db:1433;accessToken=QQ@ZZ                 | sqlserver://***
            db2://db:50000/app:password=QQ@ZZ;user=me;            | db2://db:50000/app
            teradata://db/PASSWORD=QQ,USER=me                     | teradata://db
            oracle:thin:me/QQ@//db:1521/app                       | oracle:thin:@//db:1521/app
            oracle:thin:me/"QQ@ZZ;QQ"@db:1521:app                 | oracle:thin:@db:1521:app
            oracle:thin:me/QQ=ZZ@db                               | oracle:thin:***
            oracle:thin:me/QQ                                     | oracle:thin:***
            oracle:thin:@db/app?password=QQ@ZZ                    | oracle:thin:@db/app
            other://me:QQ?ZZ@db/app                               | other://db/app
            other://me:QQ                                         | other://me:***
            QQ                                                    | ***
            """)
    void theUrlIsKeptAsItIsAndShownWithoutSecrets(String url, String shown) {
        assertThat(BackendUri.parse("jdbc:" + url))
                .isEqualTo(new BackendUri("jdbc", url, Map.of()))
                .hasToString("jdbc:" + shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?locker.prefix=a&passwordFile=/b%20c",
                "&locker.prefix=a&passwordFile=/b c",
                ";locker.prefix=a;passwordFile=/b%20c;"
            })
    void lockersParametersAreTakenFromTheEnd(String parameters) {
        assertThat(BackendUri.parse("jdbc:x://db?a=%;b" + parameters))
                .isEqualTo(
                        new BackendUri("jdbc", "x://db?a=%;b", Map.of("locker.prefix", "a", "passwordFile", "/b c")));
    }

    @ParameterizedTest
    @ValueSource(strings = {";locker.prefix=a;password=QQ", ";locker.prefix=a;locker.prefix=QQ"})
    void aMisplacedOrRepeatedParameterIsRefused(String parameters) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BackendUri.parse("jdbc:x://db" + parameters))
                .withMessageContaining("must follow")
                .withMessageNotContaining("QQ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql://db/a", "p6spy:sqlite:a", "mariadb:sequential://db/a", "sqlite:a"})
    void aUrlIsRefusedIfItsDatabaseHasADedicatedBackend(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BackendUri.parse("jdbc:" + url))
                .withMessageContaining("backend of its own");
    }

    @Test
    void aMysqlJdbcUrlSelectsTheMysqlBackend() {
        assertThat(BackendUri.parse("jdbc:mysql://db/a").scheme()).isEqualTo("mysql");
    }
}
