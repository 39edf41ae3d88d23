package io.locker.houserules;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.MethodTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The limits on the length of files, lines, methods and parameter lists. */
final class LengthRules {

    static final int FILE_LINES = 500;
    static final int METHOD_LINES = 60;
    static final int PARAMETERS = 5;
    static final int LINE_COLUMNS = 120;

    private LengthRules() {}

    static List<String> filesAndLines(Repository repository) {
        List<String> breaches = new ArrayList<>();
        for (Path file : repository.javaFiles()) {
            List<String> lines = Repository.lines(file);
            if (linesOfCode(lines) > FILE_LINES) {
                String what = "the file has more than " + FILE_LINES + " lines of code";
                breaches.add(repository.breach(file, lines.size(), what));
            }
            checkColumns(repository, file, lines, breaches);
        }
        for (Path file : repository.files(".md")) {
            List<String> prose = Repository.lines(file).stream()
                    .map(line -> line.startsWith("|") ? "" : line)
                    .toList();
            checkColumns(repository, file, prose, breaches);
        }
        return breaches;
    }

    /** Counts the lines that are not blank, comments or imports, so that documenting a class never forces a split. */
    private static int linesOfCode(List<String> lines) {
        int count = 0;
        boolean inComment = false;
        for (String line : lines) {
            String text = line.strip();
            if (inComment || text.startsWith("/*")) {
                int end = text.indexOf("*/");
                inComment = end < 0;
                text = inComment ? "" : text.substring(end + 2).strip();
            }
            if (!text.isEmpty() && !text.startsWith("//") && !text.startsWith("import ")) {
                count++;
            }
        }
        return count;
    }

    private static void checkColumns(Repository repository, Path file, List<String> lines, List<String> breaches) {
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.codePointCount(0, line.length()) > LINE_COLUMNS) {
                breaches.add(repository.breach(file, at + 1, "the line has more than " + LINE_COLUMNS + " columns"));
            }
        }
    }

    static List<String> methodsAndParameters(Repository repository) {
        return JavaSource.scan(repository, repository.javaFiles(), (source, tree, found) -> {
            if (tree instanceof MethodTree method) {
                checkMethod(source, method, found);
            }
        });
    }

    private static void checkMethod(JavaSource source, MethodTree method, List<String> found) {
        BlockTree body = method.getBody();
        if (body != null && source.lastLine(body) - source.firstLine(body) - 1 > METHOD_LINES) {
            found.add(method.getName() + " has more than " + METHOD_LINES + " lines");
        }
        if (method.getParameters().size() > PARAMETERS && !isCompactConstructor(source, method)) {
            found.add(method.getName() + " has more than " + PARAMETERS + " parameters");
        }
    }

    /** A compact constructor declares no parameters; the parser gives it the record's components, which precede it. */
    private static boolean isCompactConstructor(JavaSource source, MethodTree method) {
        return source.firstLine(method.getParameters().get(0)) < source.firstLine(method);
    }
}
