/** What a locked method does about results that MyBatis has cached before its lock. Loads only with MyBatis. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.mybatis;

import org.jspecify.annotations.NullMarked;
