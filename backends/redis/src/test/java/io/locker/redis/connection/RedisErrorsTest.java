package io.locker.redis.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.redis.resp.RedisErrorReplyException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which of Redis's errors count as transient. */
final class RedisErrorsTest {

    private static boolean mayPass(String said) {
        return RedisErrors.refused(new RedisErrorReplyException(said), "host:6379")
                .mayPass();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LOADING Redis is loading the dataset in memory",
                "ERR max number of clients reached",
                "CLUSTERDOWN The cluster is down",
                "READONLY You can't write against a read only replica."
            })
    void temporaryErrorRepliesAreTransientFailures(String said) {
        assertThat(mayPass(said)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WRONGPASS invalid username-password pair or user is disabled.",
                "NOAUTH Authentication required.",
                "NOPERM this user has no permissions to run the 'eval' command",
                "ERR DB index is out of range",
                "ERR unknown command 'EVALSHA', with args beginning with: 'abc' ",
                "ERR ACL failure in script: User app has no permissions to run the 'get' command"
            })
    void otherErrorRepliesArePermanentFailures(String said) {
        assertThat(mayPass(said)).isFalse();
    }

    @Test
    void aDenialInsideAScriptMayLeaveItHalfDone() {
        assertThat(RedisErrors.verdict(new RedisErrorReplyException("NOPERM No permissions to access a key")))
                .isEqualTo(RedisErrors.Verdict.REFUSED);
        assertThat(RedisErrors.verdict(new RedisErrorReplyException(
                        "NOPERM No permissions to access a key script: d3c2, on @user_script:1.")))
                .isEqualTo(RedisErrors.Verdict.FORBIDDEN);
    }

    @Test
    void anUnreachableServerIsATransientFailure() {
        assertThat(RedisErrors.unreachable(new ConnectException("Connection refused"), "host:6379")
                        .mayPass())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "NOAUTH Authentication required., true",
        "WRONGPASS invalid username-password pair, true",
        "ERR AUTH <password> called without any password configured, true",
        "NOPERM this user has no permissions, false",
        "LOADING Redis is loading, false"
    })
    void onlyRepliesAboutCredentialsAreRefusedLogins(String said, boolean refused) {
        assertThat(RedisErrors.refused(new RedisErrorReplyException(said), "host:6379")
                        .isLoginRefused())
                .isEqualTo(refused);
    }
}
