package io.locker.guards;

import io.locker.guards.jdbc.GuardTable;
import io.locker.guards.jdbc.HoldOffers;
import io.locker.guards.jdbc.Statements;
import io.locker.testsupport.compatibility.ApiContract;
import java.util.List;

/** Checks the API of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() throws Exception {
        List<Class<?>> types = typesIn(
                "io.locker.guards",
                "io.locker.guards.file",
                "io.locker.guards.http",
                "io.locker.guards.jdbc",
                "io.locker.guards.redis");
        types.removeAll(List.of(GuardTable.class, HoldOffers.class, Statements.class));
        return types;
    }
}
