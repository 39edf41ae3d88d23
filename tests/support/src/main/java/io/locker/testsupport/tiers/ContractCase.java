package io.locker.testsupport.tiers;

import io.locker.testkit.contract.RunsOnEveryBackend;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import java.lang.annotation.Annotation;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One test of the lock contract on one backend.
 *
 * @param suite the backend's test class
 * @param part the simple name of the contract's nested class, or empty for a test that the suite declares itself
 * @param method the name of the test
 * @param tags its tags, with those of its classes
 */
record ContractCase(Class<?> suite, String part, String method, Set<String> tags) {
    /** Each backend runs one in so many of the tests of shared code. */
    static final int SHARES = 4;

    /** Returns whether the plain build leaves this test to CI. */
    boolean isLeftToCi() {
        return suiteHas(ReducedInPlainBuild.class)
                && coversSharedCode()
                && !tags.contains(RunsReducedContract.PROCESSES);
    }

    /** Returns whether another suite runs this test on the same code. {@code asJucLock()} is only a view of a lock. */
    boolean isRepetition() {
        return coversSharedCode()
                && (suiteHas(ContractVariant.class) || (suiteHas(RunsReducedContract.class) && part.equals("JucLock")));
    }

    /** Returns whether CI runs this test, unless it is a repetition. */
    boolean runsInCi() {
        return !tags.contains("slow")
                && (!suiteHas(RunsReducedContract.class) || tags.contains(RunsOnEveryBackend.TAG));
    }

    /** Returns whether this backend runs the test in the share that a seed chooses. */
    boolean isInShare(long seed) {
        if (!suiteHas(RunsReducedContract.class) || !coversSharedCode() || part.equals("Hammer")) {
            return true;
        }
        long name = (suite.getName() + " " + part + " " + method).hashCode();
        return new SplittableRandom(new SplittableRandom(seed).nextLong() ^ name).nextInt(SHARES) == 0;
    }

    private boolean coversSharedCode() {
        return !part.isEmpty() && !tags.contains(RunsOnEveryBackend.TAG);
    }

    private boolean suiteHas(Class<? extends Annotation> annotation) {
        return suite.isAnnotationPresent(annotation);
    }
}
