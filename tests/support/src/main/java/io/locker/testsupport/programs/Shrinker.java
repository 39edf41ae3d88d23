package io.locker.testsupport.programs;

import io.locker.testsupport.programs.Program.Script;
import io.locker.testsupport.programs.Step.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Removes threads, chains, steps and options from a program for as long as it still fails. */
final class Shrinker {
    /** The features that act on a whole run. The others show in the steps. */
    private static final List<Feature> GLOBAL = List.of(Feature.KEPT, Feature.ACTOR, Feature.REPEAT);

    interface Trial {
        /** Returns the failure of a program; empty if it does not fail in the way that is being studied. */
        Optional<Failure> run(Program program) throws InterruptedException;
    }

    private Shrinker() {}

    /** Returns the failure of the smallest program that it finds while it may go on. */
    static Failure shrink(Failure original, Trial trial, BooleanSupplier mayGoOn) throws InterruptedException {
        Failure smallest = original;
        List<Program> candidates = smaller(smallest.program());
        int next = 0;
        // After a success it goes on at the same place, because the larger cuts before it have just been tried.
        for (int misses = 0; misses < candidates.size() && mayGoOn.getAsBoolean(); ) {
            next %= candidates.size();
            Optional<Failure> failure = trial.run(candidates.get(next));
            if (failure.isPresent()) {
                smallest = failure.get();
                candidates = smaller(smallest.program());
                next = next < candidates.size() ? next : 0;
                misses = 0;
            } else {
                next++;
                misses++;
            }
        }
        return smallest;
    }

    /** Returns the correct programs that are one cut smaller, the smallest first. */
    static List<Program> smaller(Program program) {
        List<Program> programs = new ArrayList<>();
        for (List<Script> scripts : variants(program.scripts(), Shrinker::smaller)) {
            programs.add(new Program(program.seed(), program.features(), scripts));
        }
        for (String name :
                program.names().stream().filter(any -> !Step.isRow(any)).toList()) {
            programs.add(filter(program, step -> step.names().contains(name)));
            programs.add(filter(program, step -> !step.names().contains(name)));
        }
        programs.removeIf(smaller -> smaller.scripts().isEmpty() || smaller.equals(program));
        for (Feature feature : GLOBAL) {
            if (program.uses(feature)) {
                Set<Feature> rest = EnumSet.copyOf(program.features());
                rest.remove(feature);
                programs.add(new Program(program.seed(), rest, program.scripts()));
            }
        }
        programs.sort(Comparator.comparingInt(Shrinker::steps));
        return programs;
    }

    /** Returns the program with only some of its steps. */
    private static Program filter(Program program, Predicate<Step> keeps) {
        List<Script> scripts = new ArrayList<>();
        for (Script script : program.scripts()) {
            List<Chain> chains = script.chains().stream()
                    .map(chain -> new Chain(chain.steps().stream().filter(keeps).toList()))
                    .filter(chain -> !chain.steps().isEmpty())
                    .toList();
            if (!chains.isEmpty()) {
                scripts.add(new Script(script.client(), chains));
            }
        }
        return new Program(program.seed(), program.features(), scripts);
    }

    private static int steps(Program program) {
        return program.chains().stream().mapToInt(chain -> chain.steps().size()).sum();
    }

    private static List<Script> smaller(Script script) {
        return variants(script.chains(), Shrinker::smaller).stream()
                .map(chains -> new Script(script.client(), chains))
                .toList();
    }

    private static List<Chain> smaller(Chain chain) {
        return variants(chain.steps(), Shrinker::smaller).stream()
                .map(Chain::new)
                .filter(Chain::isInOrder)
                .toList();
    }

    private static List<Step> smaller(Step step) {
        List<Step> steps = new ArrayList<>();
        fewerNames(step).forEach(names -> steps.add(step.with(names)));
        step.extras().forEach(extra -> steps.add(step.without(extra)));
        if (step.waiting() != Wait.BLOCK) {
            steps.add(step.with(Wait.BLOCK));
        }
        return steps;
    }

    /** A trial for each row would use up the time, so a step loses all its rows, or half of its names. */
    private static List<List<String>> fewerNames(Step step) {
        List<String> names = step.names();
        if (names.stream().noneMatch(Step::isRow)) {
            return variants(names, name -> List.of());
        }
        int half = names.size() / 2;
        return Stream.of(step.namesWithoutRows(), names.subList(0, half), names.subList(half, names.size()))
                .filter(fewer -> !fewer.isEmpty() && fewer.size() < names.size())
                .toList();
    }

    /** Returns each half of a list, the list without each element, and the list with each element made smaller. */
    private static <T> List<List<T>> variants(List<T> list, Function<T, List<T>> smaller) {
        List<List<T>> variants = new ArrayList<>();
        if (list.size() > 3) {
            variants.add(list.subList(0, list.size() / 2));
            variants.add(list.subList(list.size() / 2, list.size()));
        }
        for (int i = 0; i < list.size(); i++) {
            if (list.size() > 1) {
                List<T> shorter = new ArrayList<>(list);
                shorter.remove(i);
                variants.add(shorter);
            }
            for (T replacement : smaller.apply(list.get(i))) {
                List<T> changed = new ArrayList<>(list);
                changed.set(i, replacement);
                variants.add(changed);
            }
        }
        return variants;
    }
}
