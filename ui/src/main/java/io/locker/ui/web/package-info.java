/** The web page and its JSON routes, independent of the transport, and a small server for them. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.ui.web;

import org.jspecify.annotations.NullMarked;
