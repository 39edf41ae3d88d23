package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.spi.BackendUri;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parses addresses without connecting. */
final class MysqlAddressTest {
    private static MysqlAddress parse(String text) {
        return new MysqlAddress(BackendUri.parse(text), null);
    }

    @Test
    void allPartsAreRead() {
        MysqlAddress address =
                parse("mariadb://me:p%40ss@one,[::1]:3307/my%20db?prefix=app&lookAgain=2s&connections=9");

        assertThat(address.hosts()).containsExactly("one:3306", "[::1]:3307");
        assertThat(address.options()).isEqualTo(new MysqlOptions("app", Duration.ofSeconds(2), 9));
        assertThat(address.isTlsOptional()).isTrue();
        assertThat(address.properties())
                .containsEntry("user", "me")
                .containsEntry("password", "p@ss")
                .containsEntry("database", "my db");
    }

    @Test
    void tuningParametersOfBothDriversAreIgnored() {
        String tuning =
                "?cachePrepStmts=true&prepStmtCacheSize=250&prepStmtCacheSqlLimit=2048&useLocalSessionState=true"
                        + "&cacheResultSetMetadata=true&cacheServerConfiguration=true&elideSetAutoCommits=true"
                        + "&maintainTimeStats=false&tinyInt1isBit=false&tcpKeepAlive=true&autocommit=false";

        assertThat(parse("mysql://h/d" + tuning).properties())
                .isEqualTo(parse("mysql://h/d").properties());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mysql://h/d?ssl-mode=REQUIRED                                      | trust
            mysql://h/d?SSL_MODE=Require                                       | trust
            mysql://h/d?sslmode=Verify_Ca                                      | verify-ca
            mysql://h/d?USESSL=TRUE                                            | trust
            mysql://h/d?ssl-mode=DISABLED&reconnect=true                       | disable
            mysql://h/d?sslaccept=strict&connection_limit=5                    | verify-full
            mysql://h/d?ssl={"rejectUnauthorized":true}                        | verify-full
            jdbc:mysql://h:3306/d?sslMode=VERIFY_IDENTITY&user=me&password=x   | verify-full
            jdbc:mysql://h/d?useSSL=true&requireSSL=false&serverTimezone=UTC   | trust
            jdbc:mysql://h/d?verifyServerCertificate=true&useSSL=true          | verify-ca
            jdbc:mysql://h/d?useSSL=false&allowPublicKeyRetrieval=true         | disable
            jdbc:mariadb://h/d?useSsl=true                                     | verify-full
            jdbc:mariadb://h/d?sslMode=verify-ca                               | verify-ca
            """)
    void otherClientsSpellingsSelectTheTlsMode(String text, String mode) {
        assertThat(parse(text).properties()).containsEntry("sslMode", mode);
        assertThat(parse(text).isTlsOptional()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mysql://me:secret@h                          | must name a database
            mysql:///d                                   | must name a host
            mysql://h/d?prefx=a                          | prefix
            mysql://h/d?transactionReplay=true           | does not support
            mysql://h/d?prefix=Big                       | lower-case
            mysql://h/d?connections=0                    | between 1 and 100
            mysql://h/d?connections=many                 | between 1 and 100
            mysql://h/d?ssl-mode=maybe                   | must be DISABLED
            mysql://h/d?useSSL=yes                       | true or false
            mysql://h/d?ssl-mode=DISABLED&ca=file        | REQUIRED or stronger
            mysql://h/d?ssl-mode=DISABLED&sslMode=trust  | two names
            mysql://h/d?cert=file                        | together
            """)
    void aBadAddressIsRefusedWithItsReason(String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse(text))
                .withMessageContaining(reason)
                .withMessageNotContaining("secret");
    }
}
