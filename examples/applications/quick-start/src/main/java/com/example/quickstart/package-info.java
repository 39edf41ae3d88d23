/** The application of the guide to Spring Boot. */
@NullMarked
package com.example.quickstart;

import org.jspecify.annotations.NullMarked;
