package io.locker.kotlin.differential

import io.locker.testsupport.Repetitions
import java.io.File
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.junit.jupiter.api.parallel.Isolated
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.Arguments
import org.junit.jupiter.params.provider.MethodSource

/**
 * Has each method twice, with and without its lock, and compares all that can be observed. Nobody writes an expected
 * value. Witnesses also judge that nothing ran or committed outside of the hold, and that each attempt had its guard.
 *
 * CI runs a seeded share, and the full tier all. `-Ddifferential.only='MONO CACHE.* BEAN'` selects by a pattern.
 */
@Tag("ci")
@Tag("scales")
@Isolated("Reactor's hooks belong to the whole process")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DifferentialTest {
    private val database = Database()
    private var application: Application? = null

    @AfterAll
    fun stop() = database.use { application?.close() ?: Unit }

    fun combinations(): List<Arguments> {
        val seed = Repetitions.firstSeed()
        val only = System.getProperty("differential.only") ?: ".*".takeIf { java.lang.Boolean.getBoolean("test.full") }
        val chosen = only?.toRegex()?.let { Combination.ALL.filter { each -> it.matches("$each") } }
        return (chosen ?: Combination.share(seed)).sortedBy { "${it.setup}" }.map { Arguments.of(it, seed) }
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("combinations")
    fun aMethodWhoseLockIsFreeBehavesAsWithoutIt(combination: Combination, seed: Long) {
        val first = Comparison(applicationFor(combination.setup), combination)
        assertThat(first.control.facts[Fact(Scenario.ORDINARY, Aspect.COMMITTED, "")])
            .describedAs("the writes of $combination without a lock, where ${first.control.facts}")
            .isEqualTo("[1]")
        val violations = first.violations.toMutableSet()
        var differences = first.surprises
        // Reactor decides by a race which thread goes on, so a twin may differ from itself.
        repeat(3) {
            if (differences.isNotEmpty()) {
                val again = Comparison(applicationFor(combination.setup), combination)
                violations += again.violations
                differences = again.surprises.filter { each -> differences.any { it.fact == each.fact } }
            }
        }
        assertThat((violations + differences).joinToString("\n")).describedAs("$combination, seed $seed").isEmpty()
    }

    @Test
    fun theManualHasARowForEachExemptionAndNoOther() {
        val table = File("../../docs/guide/annotations.md").readText()
            .substringAfter("## What the lock changes").substringBefore("\n## ")
        val rows = table.lines().filter { it.startsWith("| ") }.drop(1).map { it.split("|")[1].trim() }

        assertThat(rows).isEqualTo(Exemption.entries.map { it.row })
    }

    @Test
    fun eachExemptionIsStillNeeded() {
        for (exemption in Exemption.entries.filter { it.example != null }) {
            val example = Combination.ALL.single { "$it" == exemption.example }

            assertThat(Comparison(applicationFor(example.setup), example).differences)
                .describedAs("$exemption")
                .anyMatch { exemption.covers(example, it) }
        }
    }

    private fun applicationFor(setup: Setup): Application {
        if (application?.setup != setup) {
            application?.close()
            application = null
            application = Application(setup, database)
        }
        return application!!
    }
}
