package io.locker.springintegration;

import io.locker.testsupport.compatibility.ApiContract;
import java.util.List;

/** Checks the API of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() throws Exception {
        return typesIn("io.locker.springintegration");
    }
}
