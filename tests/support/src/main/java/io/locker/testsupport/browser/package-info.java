/** A real browser for the tests of the web page. A module that uses it needs Selenium. */
@NullMarked
package io.locker.testsupport.browser;

import org.jspecify.annotations.NullMarked;
