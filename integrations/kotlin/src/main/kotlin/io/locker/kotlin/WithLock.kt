package io.locker.kotlin

import io.locker.api.AcquireOptions
import io.locker.api.DistributedLock
import io.locker.api.Hold
import io.locker.api.LockLostException
import io.locker.api.Release
import java.util.concurrent.CompletableFuture
import kotlin.coroutines.ContinuationInterceptor
import kotlinx.coroutines.CoroutineDispatcher
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.asExecutor
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext

/**
 * Runs [action] under the lock without blocking a thread, and releases when it and its children have ended.
 *
 * Cancellation leaves the queue or releases the hold. A loss cancels [action], and throws a [LockLostException].
 * Like `Mutex.withLock`, it is not re-entrant.
 */
suspend fun <T> DistributedLock.withLock(
    options: AcquireOptions = AcquireOptions.defaults(),
    action: suspend CoroutineScope.(Hold) -> T,
): T {
    val claim = acquireAsync(options)
    var release: Release? = null
    val result = try {
        untilLost(claim.awaitOffCallbackThread(), action)
    } finally {
        // By the claim, since a grant may arrive together with the cancellation. The client retries a failed release.
        withContext(NonCancellable) {
            claim.cancel(false)
            release = claim.thenCompose(Hold::releaseAsync).exceptionally { null }.awaitOffCallbackThread()
        }
    }
    if (release == Release.ALREADY_LOST) {
        throw LockLostException(claim.awaitOffCallbackThread().lost().awaitOffCallbackThread(), result, null)
    }
    return result
}

private suspend fun <T> untilLost(hold: Hold, action: suspend CoroutineScope.(Hold) -> T): T = coroutineScope {
    val watch = launch { throw LockLostException(hold.lost().awaitOffCallbackThread(), null, null) }
    coroutineScope { action(hold) }.also { watch.cancel() }
}

/** Without a dispatcher, the caller would go on in the client's one callback thread, and block all its futures. */
private suspend fun <T> CompletableFuture<T>.awaitOffCallbackThread(): T {
    val context = currentCoroutineContext()
    val isDispatched = (context[ContinuationInterceptor] as? CoroutineDispatcher)?.isDispatchNeeded(context) == true
    return (if (isDone || isDispatched) this else whenCompleteAsync({ _, _ -> }, Dispatchers.IO.asExecutor())).await()
}
