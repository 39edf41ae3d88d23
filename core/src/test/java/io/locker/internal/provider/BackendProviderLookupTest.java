package io.locker.internal.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Backends in programs that were packed in other ways. */
final class BackendProviderLookupTest {
    @Test
    void aJarThatLostItsListOfServicesStillFindsItsBackend() throws Exception {
        URL[] core = {Locker.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader packed = new URLClassLoader(core, ClassLoader.getPlatformClassLoader()) {
                    @Override
                    public Enumeration<URL> getResources(String name) {
                        return Collections.emptyEnumeration();
                    }
                };
                AutoCloseable locker = (AutoCloseable) packed.loadClass(Locker.class.getName())
                        .getMethod("open", String.class)
                        .invoke(null, "memory:")) {
            assertThat(locker.getClass().getClassLoader()).isSameAs(packed);
        }
    }

    @Test
    void anIncompatibleLibraryIsReportedWithAClearMessage() {
        BackendProvider outdated = new BackendProvider() {
            @Override
            public Set<String> schemes() {
                return Set.of("old");
            }

            @Override
            public Backend open(OpenRequest request) {
                throw new NoSuchMethodError("Client.connect()");
            }
        };
        OpenRequest request = new OpenRequest(BackendUri.parse("old:"), Duration.ofSeconds(1), TimeSource.system());

        assertThatThrownBy(() -> new LinkageExplainingProvider(outdated).open(request))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageStartingWith("A library of the backend is missing, or has a version")
                .hasMessageEndingWith("scheme=old missing=Client.connect()");
    }

    @Test
    void aMistypedSchemeGetsASuggestionAndAnUnknownOneAHint() {
        assertThatThrownBy(() -> Locker.open("memroy:")).hasMessageEndingWith("] nearest=memory");
        assertThatThrownBy(() -> Locker.open("absent:")).hasMessageContaining("] hint=add the backend's dependency");
    }

    @Test
    void aBackendThatTheProgramLacksIsNamedByItsCoordinates() {
        assertThatThrownBy(() -> Locker.open("mongodb+srv://db/app"))
                .hasMessageContaining("] dependency=io.locker:locker-mongodb hint=add the backend's dependency");
        assertThatThrownBy(() -> Locker.open("mongo://db/app")).hasMessageEndingWith("] nearest=mongodb");
    }

    @Test
    void aHostWithoutASchemeGetsAHint() {
        assertThatThrownBy(() -> Locker.open("localhost:6379")).hasMessageContaining("] hint=put the scheme before");
    }
}
