package io.locker.benchmarks.features;

import io.locker.testkit.TestProcess;
import java.io.IOException;

/**
 * Lets a program make the calls. The program reads a line with the feature, the name, the size and the tick for each
 * call, and writes the line {@code done} when the call has ended.
 */
final class ProgramCaller implements Caller {
    private final TestProcess program;

    ProgramCaller(TestProcess.Builder command) {
        program = command.pipeOutput().separateErrors().start();
    }

    @Override
    public void perform(Call call) throws IOException {
        program.type(call.feature().title() + " " + call.name() + " " + call.size() + " " + call.tick() + "\n");
        String answer = program.reader().readLine();
        if (!"done".equals(answer)) {
            throw new IOException(
                    "A program has failed. call=" + call + " answer=" + answer + " errors=" + program.err());
        }
    }

    @Override
    public void close() {
        program.close();
    }
}
