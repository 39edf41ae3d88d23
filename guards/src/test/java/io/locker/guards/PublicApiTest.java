package io.locker.guards;

import io.locker.guards.jdbc.AnnotationGuard;
import io.locker.guards.jdbc.GuardTable;
import io.locker.guards.jdbc.HoldOffers;
import io.locker.guards.jdbc.MissingFloorException;
import io.locker.guards.jdbc.Statements;
import io.locker.guards.jdbc.TableRepair;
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
        types.removeAll(List.of(
                AnnotationGuard.class,
                AnnotationGuard.Database.class,
                AnnotationGuard.Use.class,
                GuardTable.class,
                HoldOffers.class,
                MissingFloorException.class,
                Statements.class,
                TableRepair.class,
                TableRepair.Check.class));
        return types;
    }
}
