package io.locker.kotlin

import io.locker.api.AcquireOptions
import io.locker.api.DistributedLock
import io.locker.api.Hold
import io.locker.api.LockLostException
import io.locker.internal.work.LossWatch
import io.locker.internal.work.WorkRunner.Verdict
import java.util.concurrent.CompletableFuture
import kotlin.coroutines.ContinuationInterceptor
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineDispatcher
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.asExecutor
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.future.await
import kotlinx.coroutines.job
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
    val (outcome, verdict) = try {
        val hold = claim.awaitOffCallbackThread()
        runCatching { untilLost(hold, action) } to Verdict.atEndOfWork(listOf(hold))
    } finally {
        // By the claim, since a grant may arrive together with the cancellation. The client retries a failed release.
        withContext(NonCancellable) {
            claim.cancel(false)
            claim.thenCompose(Hold::releaseAsync).exceptionally { null }.awaitOffCallbackThread()
        }
    }
    if (outcome.exceptionOrNull() is CancellationException) {
        currentCoroutineContext().ensureActive()
    }
    verdict.throwIfLost(outcome.getOrNull(), outcome.exceptionOrNull())
    return outcome.getOrThrow()
}

private suspend fun <T> untilLost(hold: Hold, action: suspend CoroutineScope.(Hold) -> T): T {
    val work = CompletableFuture<Job>()
    // The watch outlasts the scope, and so all coroutines of the action.
    return LossWatch.start(listOf(hold)) { work.thenAccept { job -> job.cancel() } }.use {
        coroutineScope {
            work.complete(coroutineContext.job)
            hold.check()
            action(hold)
        }
    }
}

/** Without a dispatcher, the caller would go on in the client's one callback thread, and block all its futures. */
private suspend fun <T> CompletableFuture<T>.awaitOffCallbackThread(): T {
    val context = currentCoroutineContext()
    val isDispatched = (context[ContinuationInterceptor] as? CoroutineDispatcher)?.isDispatchNeeded(context) == true
    return (if (isDone || isDispatched) this else whenCompleteAsync({ _, _ -> }, Dispatchers.IO.asExecutor())).await()
}
