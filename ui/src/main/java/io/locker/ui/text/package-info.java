/** The output of text from clients, for the web page and the command. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.ui.text;

import org.jspecify.annotations.NullMarked;
