/**
 * Builds a complete backend from a {@link io.locker.spi.VersionedStore}.
 *
 * <p>{@link VersionedBackend} opens the store. {@link AbstractVersionedStore} and {@link Attempt} let the store send
 * requests, through a {@link StoreRunner}, and classify their errors. {@link StoreAddress}, {@link StorePassword},
 * {@link StoreTls} and {@link StoreFiles} read its address, its password, its certificates and other files.
 */
@NullMarked
package io.locker.versioned;

import org.jspecify.annotations.NullMarked;
