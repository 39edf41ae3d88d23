/** Locks in the Leases of a Kubernetes namespace. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.kubernetes;

import org.jspecify.annotations.NullMarked;
