/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What failures of one bug have in common, whatever their faults, nodes and values. In doubt, two failures are of
 * different kinds: that leaves a fault too many, whereas the opposite error would show another bug.
 */
record FailureKind(Set<String> marks) {

    /** Below these frames, the stack is that of the kit and the test runner. */
    private static final Pattern BOTTOM =
            Pattern.compile("io\\.totemic\\.simulation\\.(user\\..*|seams\\..*|kit\\.SeedRun)");

    /** These frames depend on how the code was called, and not on which check has failed. */
    private static final Pattern CARRIER = Pattern.compile("(java|jdk|sun|scala|org\\.junit|org\\.apache\\.pekko)\\..*"
            + "|io\\.totemic\\.simulation\\.(kit\\.(Seeds|SeedSeries)|junit\\.(SimulatedTestExtension|SeedInvocation"
            + "|RepeatedClass))(\\$.*)?");

    /** Libraries put values into quotes or brackets, on an indented line, or after a colon. */
    private static final Pattern VALUE = Pattern.compile(
            "(?m)\"[^\"\n]*\"|<.*>|\\(.*\\)|(?<=.)\\[.*]|\\{.*}|^([ \t]|->).*|:[ \t].*|[\\w.@$-]*\\d[\\w.@$-]*");

    /** A finding is named by the words before its first colon, and by the names that it has in quotes. */
    private static final Pattern DETAIL = Pattern.compile("(\"[^\"]*\")|\\[[^]]*]|\\d+| after a step of .*|: .*");

    static FailureKind of(final Throwable thrown) {
        final Set<String> marks = new TreeSet<>();
        add(thrown, marks, Collections.newSetFromMap(new IdentityHashMap<>()));
        return new FailureKind(marks);
    }

    private static void add(final Throwable thrown, final Set<String> marks, final Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return;
        }
        final List<Throwable> parts = partsOf(thrown);
        if (!(thrown instanceof SimulationFailure)) {
            marks.add(thrown.getClass().getName() + placeOf(thrown) + (parts.isEmpty() ? wordsOf(thrown) : ""));
        } else if (thrown.getCause() == null) {
            // A finding is thrown in whichever call lets the cluster run. Any other failure belongs to its call.
            marks.add(findingOf(thrown.getMessage()) + (isFinding(thrown) ? "" : placeOf(thrown)));
        }
        add(thrown.getCause(), marks, seen);
        for (final Throwable part : parts) {
            add(part, marks, seen);
            if (placeOf(part).equals(placeOf(thrown))) {
                // JUnit 6 cuts the stack of each part back to assertAll, so only what it has expected is left.
                marks.add(String.valueOf(part.getMessage()).replaceFirst("(?s) but was: .*", ""));
            }
        }
    }

    /** Soft assertions and {@code assertAll} throw several failures in one. A test need not have their library. */
    private static List<Throwable> partsOf(final Throwable thrown) {
        final List<Throwable> parts = new ArrayList<>();
        try {
            if (thrown.getClass().getMethod("getFailures").invoke(thrown) instanceof List<?> failures) {
                failures.stream().filter(Throwable.class::isInstance).forEach(part -> parts.add((Throwable) part));
            }
        } catch (final ReflectiveOperationException single) {
            // It is one failure.
        }
        return parts;
    }

    private static boolean isFinding(final Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("throwFailures"));
    }

    /** All callers count, since the top of a stack may be a library or a helper that many assertions share. */
    private static List<String> placeOf(final Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .dropWhile(frame -> BOTTOM.matcher(frame.getClassName()).matches())
                .takeWhile(frame -> !BOTTOM.matcher(frame.getClassName()).matches())
                .filter(frame -> !CARRIER.matcher(frame.getClassName()).matches())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .toList();
    }

    /** One line may have a chain of assertions, which only their messages tell apart. */
    private static Set<String> wordsOf(final Throwable thrown) {
        final String words = VALUE.matcher(String.valueOf(thrown.getMessage())).replaceAll(" ");
        return new TreeSet<>(List.of(("- " + words).split("\\P{L}+")));
    }

    private static String findingOf(final String message) {
        return DETAIL.matcher(message.lines().findFirst().orElse("")).replaceAll("$1")
                + message.lines()
                        .skip(1)
                        .takeWhile(line -> line.startsWith("    at "))
                        .collect(Collectors.joining());
    }
}
