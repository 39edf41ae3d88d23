package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MysqlScriptSplitTest {
    private static final String CREATE = "create table if not exists @database@a (id int)";
    private static final String INSERT = "insert ignore into @database@a values (1)";

    @Test
    void aStatementAfterACommentIsKept() {
        assertThat(MysqlSchema.split("-- One.\n" + CREATE + "$$\n\n-- Two.\n" + INSERT + "$$\n"))
                .containsExactly(CREATE, INSERT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"create index b on a (id)", "/* A comment. */ " + CREATE})
    void aStatementThatTheInstallerWouldSkipIsRefused(String statement) {
        assertThatIllegalStateException()
                .isThrownBy(() -> MysqlSchema.split(CREATE + "$$\n" + statement + "$$\n"))
                .withMessageEndingWith("statement=" + statement);
    }
}
