package io.locker.kubernetes;

import io.locker.testsupport.compatibility.ApiContract;

/** Checks the API of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {}
