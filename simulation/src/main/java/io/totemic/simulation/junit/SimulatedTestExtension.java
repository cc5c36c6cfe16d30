/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.annotation.InternalApi;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SeedSeries;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulationFailure;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs methods that are annotated with {@link SimulatedTest}. */
@InternalApi
public final class SimulatedTestExtension implements TestTemplateInvocationContextProvider {

    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(SimulatedTestExtension.class);

    @Override
    public boolean supportsTestTemplate(final ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulatedTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(final ExtensionContext context) {
        if (TestRepetition.CURRENT.isBound()) {
            return Stream.of(new Repeated(TestRepetition.CURRENT.get().run()));
        }
        final SimulatedTest test = AnnotationSupport.findAnnotation(context.getTestMethod(), SimulatedTest.class)
                .orElseThrow();
        final String name = context.getRequiredTestClass().getSimpleName() + "."
                + context.getRequiredTestMethod().getName();
        final Runs runs =
                new Runs(new SeedSeries(name, new ClusterSettings(test.nodes(), totem(test), test.systemPerNode())));
        context.getStore(NAMESPACE).put(Runs.class, runs);
        final List<TestTemplateInvocationContext> invocations = new ArrayList<>();
        for (final long seed : Seeds.selected(test.from(), test.seeds())) {
            invocations.add(new Reported(runs, seed, false));
            if (invocations.size() == 1) {
                invocations.add(new Reported(runs, seed, true));
            }
        }
        runs.left = invocations.size();
        // JUnit takes the next invocation from the stream only when the previous one has completed.
        return invocations.stream().takeWhile(invocation -> !runs.hasFailed);
    }

    private static TreeMap<String, String> totem(final SimulatedTest test) {
        final TreeMap<String, String> totem = new TreeMap<>();
        for (final String line : test.totem()) {
            final int colon = line.indexOf(':');
            if (colon < 0) {
                throw new ExtensionConfigurationException("totem is \"" + line + "\", must be \"key: value\"");
            }
            totem.put(line.substring(0, colon).trim(), line.substring(colon + 1).trim());
        }
        return totem;
    }

    /** State that all runs of one test share. JUnit closes it after the test. */
    @SuppressWarnings("deprecation") // JUnit 5.12 closes only a CloseableResource, and JUnit 6 asks for AutoCloseable.
    private static final class Runs implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        private final SeedSeries series;
        private int left;
        private boolean hasFailed;

        private Runs(final SeedSeries series) {
            this.series = series;
        }

        @Override
        public void close() {
            series.close();
        }
    }

    /** A seed that JUnit reports as a test. */
    private static final class Reported extends SeedInvocation implements AfterEachCallback, TestWatcher {
        private final Runs runs;
        private final long seed;
        private final boolean isAgain;
        private SeedRun run;
        private SimulationFailure failure;

        private Reported(final Runs runs, final long seed, final boolean isAgain) {
            this.runs = runs;
            this.seed = seed;
            this.isAgain = isAgain;
        }

        @Override
        public String getDisplayName(final int invocationIndex) {
            return "seed " + seed + (isAgain ? " again" : "");
        }

        @Override
        public void interceptTestTemplateMethod(
                final Invocation<Void> invocation,
                final ReflectiveInvocationContext<Method> method,
                final ExtensionContext context)
                throws Throwable {
            runs.left--;
            try {
                run().inVirtualTime(() -> {
                    invocation.proceed();
                    runs.series.finish(run);
                });
            } catch (final Throwable thrown) {
                if (SeedSeries.isAbort(thrown)) {
                    throw thrown;
                }
                runs.hasFailed = true;
                failure = run.fail(thrown);
                throw failure;
            }
            if (runs.left == 0) {
                runs.series.requireReached();
            }
        }

        @Override
        public void afterEach(final ExtensionContext context) {
            runs.series.endRun();
        }

        /**
         * JUnit calls this before it reports the failure, but after the test and all extensions have cleaned up. So a
         * repetition meets no open session of Mockito, no transaction, and no port that is still bound.
         */
        @Override
        public void testFailed(final ExtensionContext context, final Throwable cause) {
            if (failure != null) {
                runs.series.explain(run, new TestRepetition(context.getParent().orElseThrow()));
            }
        }

        @Override
        SeedRun run() {
            if (run == null) {
                run = runs.series.begin(seed);
            }
            return run;
        }
    }

    /** The only invocation that the launcher of a {@link TestRepetition} sees. */
    private static final class Repeated extends SeedInvocation implements AfterEachCallback {
        private final SeedRun run;

        private Repeated(final SeedRun run) {
            this.run = run;
        }

        @Override
        public void interceptTestTemplateMethod(
                final Invocation<Void> invocation,
                final ReflectiveInvocationContext<Method> method,
                final ExtensionContext context)
                throws Throwable {
            run.repeat(invocation::proceed);
        }

        @Override
        public void afterEach(final ExtensionContext context) {
            run.endThreads();
        }

        @Override
        SeedRun run() {
            return run;
        }
    }
}
