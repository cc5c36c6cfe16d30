/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SimulatedCluster;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** One invocation of a simulated test. It gives the cluster of a run to the methods that ask for it. */
abstract class SeedInvocation implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor {

    abstract SeedRun run();

    @Override
    public final List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public final boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
        return parameter.getParameter().getType() == SimulatedCluster.class;
    }

    @Override
    public final SimulatedCluster resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
        return run().cluster();
    }

    @Override
    public final void interceptBeforeEachMethod(
            final Invocation<Void> invocation,
            final ReflectiveInvocationContext<Method> method,
            final ExtensionContext context)
            throws Throwable {
        proceed(invocation, method);
    }

    @Override
    public final void interceptAfterEachMethod(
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
}
