/** The web page and its JSON routes, independent of the transport, and a small server for them. */
@NullMarked
package io.locker.ui.web;

import org.jspecify.annotations.NullMarked;
