/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells by the names of classes whose code is on a stack. */
final class Frames {

    private static final int SHOWN = 14;
    private static final List<String> OF_LANGUAGE = List.of("java.", "jdk.", "sun.", "scala.", "kotlin.");
    private static final List<String> OF_KIT = List.of("io.totemic.simulation.user.", "io.totemic.simulation.seams.");

    private static final List<String> CREATING_ACTORS = List.of("org.apache.pekko.actor.", "org.apache.pekko.stream.");

    /** These start threads and draw numbers only on behalf of their callers. */
    private static final Set<String> PASSING_ON = Set.of(
            "java.lang",
            "java.math",
            "java.security",
            "java.util",
            "java.util.concurrent",
            "java.util.random",
            "java.util.stream",
            "jdk.internal.util.random");

    private static final StackWalker WITH_CLASSES = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private Frames() {}

    static boolean isLanguage(final String name) {
        return isInOneOf(OF_LANGUAGE, name);
    }

    static boolean isKit(final String name) {
        return isInOneOf(OF_KIT, name);
    }

    static boolean isTotemic(final String name) {
        return name.startsWith("io.totemic.") && !name.startsWith("io.totemic.examples.");
    }

    /** Whether this is code that also runs on a real node. */
    static boolean isProduct(final String name) {
        return isTotemic(name) && !name.startsWith("io.totemic.simulation.");
    }

    /** The user's libraries count as the user's code. */
    static boolean isUser(final String name) {
        return !isLanguage(name) && !isTotemic(name) && !name.startsWith("org.apache.pekko.");
    }

    static boolean isInOneOf(final List<String> prefixes, final String name) {
        for (final String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** The classes on the stack of an exception, from the top down to where the kit has called them. */
    static Stream<String> classesOf(final Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .map(StackTraceElement::getClassName)
                .dropWhile(Frames::isKit)
                .takeWhile(name -> !isKit(name));
    }

    /** The same for the stack of the calling thread. */
    static List<String> callers() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(Frames::isKit)
                        .takeWhile(name -> !isKit(name))
                        .toList());
    }

    static boolean isThrownByUser(final Throwable thrown) {
        return classesOf(thrown)
                .filter(name -> !isLanguage(name))
                .findFirst()
                .filter(Frames::isUser)
                .isPresent();
    }

    /** Whether the calling thread is in a method of this name. */
    static boolean isIn(final String method) {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !frame.getMethodName().equals("within"))
                        .anyMatch(frame -> frame.getMethodName().equals(method)));
    }

    /** The class that has called the JDK, which has called a seam. */
    static Class<?> firstCallerOutsideJdk() {
        return WITH_CLASSES.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> !isKit(type.getName()) && !isLanguage(type.getName()))
                .findFirst()
                .orElse(Object.class));
    }

    /** Whether a service of the JDK, such as its HTTP client or its temporary files, makes the current call. */
    static boolean isCalledByJdk() {
        return WITH_CLASSES.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> !isKit(type.getName()) && !PASSING_ON.contains(type.getPackageName()))
                .findFirst()
                .filter(type -> isLanguage(type.getName()) || type.getName().startsWith("com.sun.net."))
                .filter(type -> type.getModule().isNamed())
                .isPresent());
    }

    /** Whether an extension of Pekko is creating an actor, itself or through Pekko's own classes. */
    static boolean isCalledByExtension() {
        return isIn("registerExtension")
                || WITH_CLASSES.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(type -> !isKit(type.getName()) && !isLanguage(type.getName()))
                        .filter(type -> !isInOneOf(CREATING_ACTORS, type.getName()))
                        .findFirst()
                        .filter(type -> !isTotemic(type.getName()))
                        .filter(type -> org.apache.pekko.actor.Extension.class.isAssignableFrom(type)
                                || org.apache.pekko.actor.typed.Extension.class.isAssignableFrom(type))
                        .isPresent());
    }

    /** What a class creates while it is initialised belongs to the JVM, and outlives the run. */
    static boolean isInitialising() {
        return isIn("<clinit>");
    }

    /** Whether the method of Totemic that has called a seam returns to the user's code. */
    static boolean isReturningToUser() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(Frames::isKit)
                        .skip(1)
                        .filter(name -> !isLanguage(name))
                        .findFirst()
                        .filter(Frames::isUser)
                        .isPresent());
    }

    /** The method of Totemic that is returning, and its caller, as in {@code put, called at Shop.java:12}. */
    static String lastCall() {
        final List<StackWalker.StackFrame> frames = StackWalker.getInstance()
                .walk(all -> all.dropWhile(frame -> isKit(frame.getClassName())).toList());
        int user = 1;
        while (user < frames.size() - 1 && !isUser(frames.get(user).getClassName())) {
            user++;
        }
        return frames.get(user - 1).getMethodName() + ", called at "
                + frames.get(user).getFileName() + ":" + frames.get(user).getLineNumber();
    }

    /** The stack of a thread, without the kit's own part of a wait. */
    static List<StackTraceElement> stackOf(final Thread thread) {
        final List<StackTraceElement> all = List.of(thread.getStackTrace());
        int top = 0;
        for (int i = 0; i < all.size() && top == 0; i++) {
            if (all.get(i).getClassName().startsWith("io.totemic.simulation.seams.")) {
                top = i;
            }
        }
        return all.stream()
                .skip(top)
                .dropWhile(frame -> isKit(frame.getClassName()))
                .takeWhile(frame -> !isKit(frame.getClassName()))
                .toList();
    }

    /** One line for each frame, each after a line feed. Of a run of library frames, only the outermost is shown. */
    static String show(final Thread thread) {
        final List<StackTraceElement> stack = stackOf(thread);
        return IntStream.range(0, stack.size())
                .filter(i -> isUser(stack.get(i).getClassName())
                        || (i + 1 < stack.size() && isUser(stack.get(i + 1).getClassName()))
                        || i == 0)
                .limit(SHOWN)
                .mapToObj(i -> "\n    at " + stack.get(i))
                .collect(Collectors.joining());
    }
}
