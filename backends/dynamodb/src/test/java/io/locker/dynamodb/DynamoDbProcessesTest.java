package io.locker.dynamodb;

import io.locker.testsupport.ContendingProcessesContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class DynamoDbProcessesTest extends ContendingProcessesContract {
    private final DynamoDbTestStore place = new DynamoDbTestStore();

    @Override
    protected String address() {
        return place.address();
    }

    @Override
    protected List<String> leftovers() {
        return place.keys("l", "s");
    }
}
