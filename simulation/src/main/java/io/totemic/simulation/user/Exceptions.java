/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import scala.util.Failure;

/** Finds the exceptions of the user's code that would vanish: caught assertions, and failures that nobody reads. */
final class Exceptions {

    /** These catch what a function throws, and put it into a future. */
    private static final List<String> CATCHERS = List.of(
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.FutureTask",
            "scala.concurrent.impl.Promise",
            "org.apache.pekko.stream.");

    private static final List<String> ASSERTING = List.of(
            "org.assertj.",
            "org.opentest4j.",
            "org.scalactic.",
            "org.mockito.",
            "org.junit.jupiter.api.",
            "org.scalatest.",
            "org.awaitility.",
            "org.hamcrest.");

    /** How Scala numbers transform, transformWith, onComplete, recover and recoverWith. */
    private static final Set<Integer> HANDLING = Set.of(3, 4, 6, 7, 8);

    private record Thrown(String where, Throwable cause) {}

    private final Findings findings;

    private final List<Thrown> thrown = new ArrayList<>();
    private final IdentityHashMap<Object, Throwable> byHolder = new IdentityHashMap<>();
    private final Set<Throwable> known = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    Exceptions(final Findings findings) {
        this.findings = findings;
    }

    static boolean isAssertion(final Throwable any) {
        return any instanceof AssertionError
                || any.getClass().getName().equals("org.scalatest.exceptions.TestFailedException");
    }

    /** Libraries remove their own frames from an error, so the stack is taken from the thread. */
    void onAssertion(final Strand strand, final Throwable error) {
        final List<String> callers = Frames.callers().stream()
                .dropWhile(name -> Frames.isLanguage(name) || Frames.isInOneOf(ASSERTING, name))
                .toList();
        // One such as anySatisfy tries other assertions, and fails with an error of its own.
        final boolean isInsideAnother = callers.stream().anyMatch(name -> Frames.isInOneOf(ASSERTING, name));
        if (!callers.isEmpty() && Frames.isUser(callers.get(0)) && !isInsideAnother) {
            findings.assertion(strand.toString(), error);
        }
    }

    void onResult(final Strand strand, final Object holder, final Object result) {
        final Throwable cause = causeIn(result);
        if (cause == null || Frames.isTotemic(cause.getClass().getName())) {
            return;
        }
        if (known.contains(cause)) {
            byHolder.put(holder, cause);
        } else if (Frames.isThrownByUser(cause)
                && !strand.context.hasReached(Owner.Phase.LEAVING)
                && Frames.classesOf(cause).anyMatch(name -> Frames.isInOneOf(CATCHERS, name))) {
            known.add(cause);
            byHolder.put(holder, cause);
            thrown.add(new Thrown(strand.toString(), cause));
        }
    }

    private static Throwable causeIn(final Object result) {
        Throwable cause = result instanceof Failure<?> failure ? failure.exception() : null;
        cause = result instanceof Throwable plain ? plain : cause;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    void onLook(final Object holder) {
        if (!byHolder.isEmpty() && byHolder.containsKey(holder)) {
            seen.add(byHolder.get(holder));
        }
    }

    /** The conversion to a future of Java passes the failure on, and handles nothing. */
    void onCallback(final Object callback, final Object result) {
        final Throwable cause = known.isEmpty() ? null : causeIn(result);
        if (cause != null
                && known.contains(cause)
                && HANDLING.contains(((Number) fieldOf(callback, "_xform")).intValue())
                && !(fieldOf(callback, "_fun") instanceof CompletableFuture<?>)) {
            seen.add(cause);
        }
    }

    private static Object fieldOf(final Object callback, final String name) {
        try {
            final Field field = callback.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(callback);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("the test kit does not know the futures of this version of Scala", e);
        }
    }

    /** Called when the test method has returned. */
    void reportUnseen() {
        for (final Thrown each : thrown) {
            if (!seen.contains(each.cause) && !findings.isTolerated(each.cause)) {
                findings.add(
                        "a future or stream has failed in " + each.where + ", and nobody has looked at its result: "
                                + each.cause,
                        each.cause);
            }
        }
    }
}
