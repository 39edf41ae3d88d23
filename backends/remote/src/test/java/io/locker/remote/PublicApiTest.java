package io.locker.remote;

import io.locker.testsupport.compatibility.ApiContract;

/** Checks the address schemes of this module against {@code api.txt}. It offers no types to programs. */
class PublicApiTest extends ApiContract {}
