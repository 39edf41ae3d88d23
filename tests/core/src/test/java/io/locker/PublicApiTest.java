package io.locker;

import io.locker.testsupport.compatibility.ApiContract;
import java.nio.file.Path;
import java.util.List;

/** Checks the API of {@code core}, whose own tests cannot use the test kit, against {@code core/api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() throws Exception {
        return typesIn("io.locker", "io.locker.api", "io.locker.spi", "io.locker.versioned");
    }

    @Override
    protected Path module() {
        return super.module().resolve("../../core").normalize();
    }
}
