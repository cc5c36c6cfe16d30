/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.async.Onlooker;
import io.totemic.map.NotDoneException;
import io.totemic.queue.Failures;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import scala.util.Failure;

/** Finds the exceptions of the user's code that would vanish: caught assertions, and failures that nobody reads. */
final class Exceptions {

    private static final String STREAMS = "org.apache.pekko.stream.";

    /** These catch what a function throws, and put it into a future. */
    private static final List<String> CATCHERS = List.of(
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.FutureTask",
            "scala.concurrent.impl.Promise",
            STREAMS);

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

    /** Streams end with these when their node, their actor or their other end does. */
    private static final Pattern ORDINARY_END =
            Pattern.compile("Abrupt|Detached|Cancel|NeverMaterialized|WatchedActorTerminated|NoSuchElement");

    private record Thrown(Strand strand, Context context, String what, Throwable cause) {}

    /** Totemic looks at each of its writes in order to log a failure, so only the write knows who else has. */
    private final class Write implements Onlooker.Write {
        private final Strand strand;
        private final Context context;
        private final String caller;
        private final String state;
        private final Consumer<Throwable> onFailed;
        private boolean isRead;
        private Throwable mistake;

        Write(final Strand strand, final String state, final Consumer<Throwable> onFailed) {
            this.strand = strand;
            this.state = state;
            this.onFailed = onFailed;
            context = strand.context;
            caller = strand.name;
        }

        @Override
        public void onRead() {
            // A thenCompose only passes the failure on to a future, at which somebody has to look.
            if (mistake == null || !isComposing()) {
                isRead = true;
                markSeen(mistake);
            }
        }

        @Override
        public void onFailed(final Throwable failure) {
            onFailed.accept(failure);
            if (!isRead && !findings.excuses.explain(context, failure)) {
                mistake = failure;
                known.add(failure);
                seen.remove(failure);
                thrown.add(new Thrown(
                        strand,
                        context,
                        "a write to " + state + " has failed in " + caller
                                + (context.owner() == null ? "" : " on " + context.name()),
                        failure));
            }
        }
    }

    private final Findings findings;

    private final List<Thrown> thrown = new ArrayList<>();
    private final IdentityHashMap<Object, Throwable> byHolder = new IdentityHashMap<>();
    private final Set<Throwable> known = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    Exceptions(final Findings findings) {
        this.findings = findings;
    }

    Onlooker.Write onWrite(final Strand strand, final String state, final Consumer<Throwable> onFailed) {
        return new Write(strand, state, onFailed);
    }

    private static boolean isComposing() {
        return Frames.callers().stream()
                .dropWhile(Frames::isTotemic)
                .findFirst()
                .filter(name -> name.startsWith(CompletableFuture.class.getName()))
                .isPresent();
    }

    private void markSeen(final Throwable cause) {
        if (cause != null) {
            seen.add(cause);
        }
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
        if (cause == null) {
            return;
        }
        if (known.contains(cause)) {
            byHolder.put(holder, cause);
        } else if (!findings.excuses.explain(strand.context, cause)) {
            if (isOfUser(cause) || isOfStream(cause)) {
                known.add(cause);
                byHolder.put(holder, cause);
                thrown.add(new Thrown(strand, strand.context, "a future or stream has failed in " + strand, cause));
            } else if (cause instanceof NotDoneException) {
                // It may turn out to be the failure of a write.
                byHolder.put(holder, cause);
            }
        }
    }

    /** Whether a function of the user has thrown it, or has let it pass from a call of Pekko or Totemic. */
    private static boolean isOfUser(final Throwable cause) {
        final List<String> stack = Frames.classesOf(cause).toList();
        if (stack.stream()
                .dropWhile(name -> !Frames.isUser(name))
                .noneMatch(name -> Frames.isInOneOf(CATCHERS, name))) {
            return false;
        }
        // While that function is still running, the library has only failed a future of its own.
        return Frames.isThrownByUser(cause) || countUsers(Frames.callers()) < countUsers(stack);
    }

    private static long countUsers(final List<String> stack) {
        return stack.stream().filter(Frames::isUser).count();
    }

    /** Whether an operator has ended its stream, as a buffer does that overflows. */
    private static boolean isOfStream(final Throwable cause) {
        final String type = cause.getClass().getName();
        return !ORDINARY_END.matcher(type).find()
                && (type.startsWith(STREAMS)
                        || Frames.classesOf(cause)
                                .filter(name -> !Frames.isLanguage(name))
                                .limit(1)
                                .anyMatch(name -> name.startsWith(STREAMS)));
    }

    private static Throwable causeIn(final Object result) {
        return switch (result) {
            case Failure<?> failure -> Excuses.unwrapped(failure.exception());
            case Throwable plain -> Excuses.unwrapped(plain);
            case null, default -> null;
        };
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

    /** A crash may strike just as the call returns whose future has failed. */
    private static boolean hadNoTimeToLook(final Thrown failed) {
        return failed.context.hasReached(Owner.Phase.LEAVING)
                && failed.strand.wait != null
                && Frames.stackOf(failed.strand.thread).stream()
                        .limit(1)
                        .anyMatch(frame -> Frames.isProduct(frame.getClassName()));
    }

    /** Called when the test method has returned. */
    void reportUnseen() {
        for (final Thrown each : thrown) {
            if (!seen.contains(each.cause) && !findings.isTolerated(each.cause) && !hadNoTimeToLook(each)) {
                findings.add(
                        each.what + ", and nobody has looked at its result: " + Failures.describe(each.cause)
                                + Findings.howToTolerate(each.cause),
                        each.cause);
            }
        }
    }
}
