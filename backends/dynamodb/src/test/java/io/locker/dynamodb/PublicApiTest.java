package io.locker.dynamodb;

import io.locker.dynamodb.guard.DynamoDbGuard;
import io.locker.testsupport.compatibility.ApiContract;
import java.util.List;

/** Checks the API of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() {
        return List.of(DynamoDbGuard.class, DynamoDbOptions.class);
    }
}
