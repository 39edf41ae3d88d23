package io.locker.jdbc.postgresql;

import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.testsupport.compatibility.ApiContract;
import java.util.List;

/** Checks the API of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() {
        return List.of(PostgresOptions.class, MysqlOptions.class, JdbcOptions.class);
    }
}
