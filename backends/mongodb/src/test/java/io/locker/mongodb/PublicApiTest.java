package io.locker.mongodb;

import io.locker.mongodb.guard.MongoDocumentGuard;
import io.locker.mongodb.guard.MongoTransactionGuard;
import io.locker.testsupport.compatibility.ApiContract;
import java.util.List;

/** Checks the API of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() {
        return List.of(MongoOptions.class, MongoDocumentGuard.class, MongoTransactionGuard.class);
    }
}
