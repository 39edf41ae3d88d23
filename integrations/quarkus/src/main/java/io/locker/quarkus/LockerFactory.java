package io.locker.quarkus;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.RetryPolicy;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Opens the client that the properties describe. {@link GracefulShutdown} closes it. */
@Singleton
final class LockerFactory {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final Settings settings;
    private final Function<Optional<String>, DataSource> dataSources;
    private volatile @Nullable Locker opened;

    @Inject
    LockerFactory(Settings settings, @Any Instance<DataSource> dataSources) {
        this(settings, name -> select(dataSources, name));
    }

    LockerFactory(Settings settings, Function<Optional<String>, DataSource> dataSources) {
        this.settings = settings;
        this.dataSources = dataSources;
    }

    private static DataSource select(Instance<DataSource> all, Optional<String> name) {
        Instance<DataSource> chosen =
                name.isPresent() ? all.select(NamedLiteral.of(name.get())) : all.select(Default.Literal.INSTANCE);
        if (!chosen.isResolvable()) {
            throw new IllegalArgumentException(
                    "The application has no such data source; configure it, or name another in locker.data-source."
                            + " name=" + name.orElse("<default>"));
        }
        return chosen.get();
    }

    /** Opens the client; called at most once with success. */
    Locker open() {
        LockerOptions options = settings.clientOptions();
        Optional<String> address = settings.address();
        Locker locker = RetryPolicy.retrying(
                () -> address.isPresent() ? Locker.open(address.get(), options) : openDataSource(options),
                settings.startupTimeout(),
                RETRY_PAUSE,
                options.time());
        opened = locker;
        return locker;
    }

    private Locker openDataSource(LockerOptions options) {
        DataSource source = dataSources.apply(settings.dataSource());
        try {
            return Locker.using(DataSourceBackend.open(source, settings, options.requestTimeout()), options);
        } catch (NoClassDefFoundError e) {
            throw BackendUnavailableException.lasting(
                    "locker.use=data-source requires io.locker:locker-jdbc and the database's driver. missing="
                            + e.getMessage(),
                    e);
        }
    }

    /** Returns the client, unless the application has its own or has failed to open it. */
    Optional<Locker> opened() {
        return Optional.ofNullable(opened);
    }
}
