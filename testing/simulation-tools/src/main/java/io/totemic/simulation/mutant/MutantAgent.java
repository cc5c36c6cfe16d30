/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Main class and agent of a JVM that runs one mutant after another, by replacing classes while it runs. Each line of
 * its input has the directory of a mutant's classes and the arguments of {@link MutantRun}, separated by tabs.
 */
public final class MutantAgent {

    /** The answer for a mutant that needs a JVM of its own. */
    static final String REFUSED = "mutant-refused";

    private static final String CLASS = ".class";
    private static final int FROM_ARGUMENT = 1;
    private static final int SEEDS_ARGUMENT = 2;

    private static Instrumentation instrumentation;

    private MutantAgent() {}

    /** Called by the JVM. */
    public static void premain(final String options, final Instrumentation given) {
        instrumentation = given;
        // Reads the configuration of the log, which is deleted with the first mutant.
        LoggerFactory.getILoggerFactory();
    }

    /** Answers each line with a result or {@link #REFUSED}, or ends. */
    public static void main(final String[] none) throws IOException, UnmodifiableClassException {
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                final String[] fields = line.split("\t", -1);
                System.out.println(resultOf(Path.of(fields[0]), Arrays.copyOfRange(fields, 1, fields.length)));
                System.out.flush();
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static String resultOf(final Path directory, final String[] arguments)
            throws IOException, UnmodifiableClassException {
        final List<ClassDefinition> mutated = new ArrayList<>();
        final List<ClassDefinition> original = new ArrayList<>();
        final MutantRun.Result result;
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file :
                    files.filter(each -> each.toString().endsWith(CLASS)).toList()) {
                final String name = directory.relativize(file).toString();
                final Class<?> type = Class.forName(
                        name.substring(0, name.length() - CLASS.length()).replace(File.separatorChar, '.'));
                mutated.add(new ClassDefinition(type, Files.readAllBytes(file)));
                try (InputStream bytes = ClassLoader.getSystemResourceAsStream(name)) {
                    original.add(new ClassDefinition(type, bytes.readAllBytes()));
                }
            }
            instrumentation.redefineClasses(mutated.toArray(ClassDefinition[]::new));
            result = MutantRun.of(arguments);
            instrumentation.redefineClasses(original.toArray(ClassDefinition[]::new));
        } catch (final ClassNotFoundException | UnsupportedOperationException otherClassesOrMembers) {
            return REFUSED;
        }
        // The seed must pass without the mistake. Otherwise an earlier mutant may have left something behind.
        arguments[FROM_ARGUMENT] = Long.toString(Long.parseLong(arguments[FROM_ARGUMENT]) + result.seeds() - 1);
        arguments[SEEDS_ARGUMENT] = "1";
        if (!MutantRun.of(arguments).violations().isEmpty()) {
            throw new IllegalStateException("seed " + arguments[FROM_ARGUMENT] + " fails without the mutant");
        }
        return result.line();
    }
}
