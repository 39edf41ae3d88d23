package io.locker.quarkus;

import io.locker.jdbc.choice.OtherStore;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ProductName;
import io.locker.jdbc.connection.TransactionShield;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.StoreBackend;
import java.time.Duration;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Opens the backend that fits a data source's database. Only this class needs locker-jdbc. */
final class DataSourceBackend {
    private DataSourceBackend() {}

    static StoreBackend open(DataSource source, Settings settings, Duration requestTimeout) {
        String namespace = settings.namespace().orElse("locker");
        Supplier<StoreBackend> portable =
                () -> JdbcOptions.defaults().withPrefix(namespace).open(source, requestTimeout);
        if (StoreKind.selectsPortable("locker.store", settings.store().orElse(null))) {
            return portable.get();
        }
        Supplier<StoreBackend> byProduct = () -> switch (TransactionShield.call(() -> ProductName.of(source))) {
            case POSTGRESQL -> PostgresOptions.defaults().withSchema(namespace).open(source, requestTimeout);
            case MYSQL -> MysqlOptions.defaults().withPrefix(namespace).open(source, requestTimeout);
            default -> portable.get();
        };
        return OtherStore.follow(byProduct, product -> portable.get());
    }
}
