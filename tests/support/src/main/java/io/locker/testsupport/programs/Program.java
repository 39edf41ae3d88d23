package io.locker.testsupport.programs;

import java.util.List;
import java.util.Set;

/**
 * Threads that run at the same time.
 *
 * @param seed the seed from which it was generated
 * @param features the features that it may use
 * @param scripts what each thread does
 */
record Program(long seed, Set<Feature> features, List<Script> scripts) {

    /**
     * What one thread does.
     *
     * @param client the number of its client
     * @param chains the chains that it runs, one after the other
     */
    record Script(int client, List<Chain> chains) {}

    boolean uses(Feature feature) {
        return features.contains(feature);
    }

    List<Chain> chains() {
        return scripts.stream().flatMap(script -> script.chains().stream()).toList();
    }

    List<String> names() {
        return chains().stream()
                .flatMap(chain -> chain.steps().stream())
                .flatMap(step -> step.names().stream())
                .distinct()
                .toList();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("  features=" + features);
        for (int thread = 0; thread < scripts.size(); thread++) {
            Script script = scripts.get(thread);
            text.append("\n  thread " + thread + " of client " + script.client() + ":");
            script.chains().forEach(chain -> text.append("\n    - ").append(chain));
        }
        return text.toString();
    }
}
