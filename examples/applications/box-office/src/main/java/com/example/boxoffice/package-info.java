/** A box office on WebFlux and R2DBC. */
@NullMarked
package com.example.boxoffice;

import org.jspecify.annotations.NullMarked;
