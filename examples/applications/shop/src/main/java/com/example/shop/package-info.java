/** The application that the script check runs on each version of Spring Boot. */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
