package io.locker.kotlin

import io.locker.testsupport.compatibility.ApiContract

/** Checks the API of this module against `api.txt`. */
class PublicApiTest : ApiContract() {
    override fun types(): List<Class<*>> = listOf(Class.forName("io.locker.kotlin.WithLockKt"))
}
