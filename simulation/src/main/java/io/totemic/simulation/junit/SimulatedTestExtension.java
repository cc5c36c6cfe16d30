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
import io.totemic.simulation.kit.SimulatedCluster;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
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
        final SimulatedTest test = AnnotationSupport.findAnnotation(context.getTestMethod(), SimulatedTest.class)
                .orElseThrow();
        final String name = context.getRequiredTestClass().getSimpleName() + "."
                + context.getRequiredTestMethod().getName();
        final Runs runs =
                new Runs(new SeedSeries(name, new ClusterSettings(test.nodes(), totem(test), test.systemPerNode())));
        context.getStore(NAMESPACE).put(Runs.class, runs);
        final List<TestTemplateInvocationContext> invocations = new ArrayList<>();
        for (final long seed : Seeds.selected(test.from(), test.seeds())) {
            invocations.add(new SeedInvocation(runs, seed, false));
            if (invocations.size() == 1) {
                invocations.add(new SeedInvocation(runs, seed, true));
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
    private static final class Runs implements AutoCloseable {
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

    private static final class SeedInvocation
            implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor, AfterEachCallback {
        private final Runs runs;
        private final long seed;
        private final boolean isAgain;
        private final TestRepetition repetition = new TestRepetition();
        private SeedRun run;

        private SeedInvocation(final Runs runs, final long seed, final boolean isAgain) {
            this.runs = runs;
            this.seed = seed;
            this.isAgain = isAgain;
        }

        @Override
        public String getDisplayName(final int invocationIndex) {
            return "seed " + seed + (isAgain ? " again" : "");
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
            return parameter.getParameter().getType() == SimulatedCluster.class;
        }

        @Override
        public SimulatedCluster resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
            return repetition.cluster().orElseGet(() -> run().cluster());
        }

        @Override
        public void interceptBeforeEachMethod(
                final Invocation<Void> invocation,
                final ReflectiveInvocationContext<Method> method,
                final ExtensionContext context)
                throws Throwable {
            repetition.addSetUp(method.getExecutable());
            proceed(invocation, method);
        }

        @Override
        public void interceptAfterEachMethod(
                final Invocation<Void> invocation,
                final ReflectiveInvocationContext<Method> method,
                final ExtensionContext context)
                throws Throwable {
            proceed(invocation, method);
        }

        /** A method without the cluster may set up something real, such as a database. */
        private void proceed(final Invocation<Void> invocation, final ReflectiveInvocationContext<Method> method)
                throws Throwable {
            if (method.getArguments().stream().anyMatch(SimulatedCluster.class::isInstance)) {
                run().inVirtualTime(invocation::proceed);
            } else {
                invocation.proceed();
            }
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
                throw runs.series.explain(run(), thrown, cluster -> repetition.run(context, cluster));
            }
            if (runs.left == 0) {
                runs.series.requireReached();
            }
        }

        @Override
        public void afterEach(final ExtensionContext context) {
            runs.series.endRun();
        }

        private SeedRun run() {
            if (run == null) {
                run = runs.series.begin(seed);
            }
            return run;
        }
    }
}
