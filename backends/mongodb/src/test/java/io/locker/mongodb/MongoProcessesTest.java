package io.locker.mongodb;

import com.mongodb.client.model.Filters;
import io.locker.testsupport.ContendingProcessesContract;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MongoProcessesTest extends ContendingProcessesContract {
    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @Override
    protected String address() {
        return place.address();
    }

    /** The floor, and the document that reads of absent keys mark, stay for good. */
    @Override
    protected List<String> leftovers() {
        return place.collection()
                .find(Filters.nin("_id", "f", "~"))
                .map(document -> document.getString("_id"))
                .into(new ArrayList<>());
    }
}
