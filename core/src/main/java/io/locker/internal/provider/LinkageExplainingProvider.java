package io.locker.internal.provider;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.util.Set;
import java.util.function.Supplier;

/** Adds advice to the error when a backend cannot be opened because a class or a method is missing. */
public final class LinkageExplainingProvider implements BackendProvider {
    private final BackendProvider provider;

    /** Wraps a backend's own provider. */
    public LinkageExplainingProvider(BackendProvider provider) {
        this.provider = provider;
    }

    @Override
    public Set<String> schemes() {
        return provider.schemes();
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return provider.acceptsPasswordSupplier();
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        explaining(request, () -> {
            provider.examine(request, checkup);
            return checkup;
        });
    }

    @Override
    public Backend open(OpenRequest request) {
        return explaining(request, () -> provider.open(request));
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return explaining(request, () -> provider.openExisting(request));
    }

    private static <T> T explaining(OpenRequest request, Supplier<T> call) {
        try {
            return MixedVersions.explaining(call);
        } catch (NoClassDefFoundError | IncompatibleClassChangeError | ClassFormatError failure) {
            String missing = String.valueOf(failure.getMessage());
            throw BackendUnavailableException.lasting(
                    explanation(missing) + " scheme=" + request.uri().scheme() + " missing=" + missing, failure);
        }
    }

    private static String explanation(String missing) {
        if (missing.matches("javax?/.*")) {
            return ModuleFinder.ofSystem().findAll().stream()
                    .map(ModuleReference::descriptor)
                    .filter(module -> module.packages().contains(packageOf(missing)))
                    .findAny()
                    .map(module -> "The program has not resolved a module that the backend needs; require it in"
                            + " module-info.java, or start with java --add-modules. module=" + module.name())
                    .orElse("This Java runtime lacks a module that the backend needs; require it in"
                            + " module-info.java, or add it with jlink --add-modules and java --add-modules."
                            + (missing.matches("javax?/sql/.*") ? " module=java.sql" : ""));
        }
        return "A library of the backend is missing, or has a version that Locker does not support;"
                + " the page on the backend lists the versions.";
    }

    private static String packageOf(String internalName) {
        return internalName.substring(0, internalName.lastIndexOf('/')).replace('/', '.');
    }
}
