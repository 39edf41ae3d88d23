package io.locker.cli.support;

import io.locker.internal.provider.BackendProviderLookup;
import io.locker.internal.provider.Dependencies;
import io.locker.internal.provider.LinkageExplainingProvider;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Finds the backend and the JDBC driver for an address. {@link AddedJars} are opened only if the class path has none,
 * so they cannot slow down or break any other address.
 */
final class BackendFinder {
    private BackendFinder() {}

    /**
     * Returns the provider for an address, and registers the JDBC driver that it needs.
     *
     * @throws CommandException if a jar is missing; the message says which, and where to put it
     */
    static BackendProvider find(BackendUri uri) {
        if (uri.scheme().equals("jdbc")) {
            Drivers.register("jdbc:" + uri.rest());
        }
        Optional<BackendProvider> own = BackendProviderLookup.find(uri.scheme());
        return own.isPresent() ? own.get() : added(uri);
    }

    private static BackendProvider added(BackendUri uri) {
        AddedJars.Search<BackendProvider> search = AddedJars.installed()
                .search(BackendProvider.class, provider -> provider.schemes().contains(uri.scheme()));
        if (search.found().isPresent()) {
            return new LinkageExplainingProvider(search.found().get());
        }
        String hint = uri.scheme().equals("dynamodb")
                ? "install a package that deploy/package --with-dynamodb has made, or put the jars into the directory"
                : "put the jars of the backend and its libraries into the directory";
        throw new CommandException(
                ExitCode.CONFIGURATION, BackendProviderLookup.describeUnknown(uri, hint) + search.fields());
    }

    /** A class of its own, so that other addresses do not load {@code java.sql}. */
    private static final class Drivers {
        static void register(String url) {
            if (isRegistered(url)) {
                return;
            }
            AddedJars.Search<Driver> search = AddedJars.installed().search(Driver.class, one -> one.acceptsURL(url));
            Driver driver = search.found().orElseThrow(() -> missing(url, search));
            try {
                DriverManager.registerDriver(new ForwardingDriver(driver));
            } catch (SQLException e) {
                throw new IllegalStateException("The JDBC driver cannot be registered.", e);
            }
        }

        private static boolean isRegistered(String url) {
            try {
                return DriverManager.getDriver(url) != null;
            } catch (SQLException none) {
                return false;
            }
        }

        /** Shows only the vendor's name, because each vendor has its own place for a password. */
        private static CommandException missing(String url, AddedJars.Search<Driver> search) {
            String vendor = url.matches("jdbc:[\\w-]+:.*") ? " vendor=" + url.split(":", 3)[1] : "";
            String dependency = Dependencies.ofJdbcUrl(url)
                    .map(coordinates -> " dependency=" + coordinates)
                    .orElse("");
            return new CommandException(
                    ExitCode.CONFIGURATION,
                    "No JDBC driver accepts this address; put the driver's jar into the directory." + vendor
                            + dependency + search.fields());
        }
    }
}
