/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.annotation.InternalApi;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Lets a repetition join the test class that is running, as one more of its tests would. To set that class up and tear
 * it down again would break the tests that come later.
 */
@InternalApi
public final class RepeatedClass implements InvocationInterceptor, BeforeEachCallback {

    private final SharedState shared = TestRepetition.CURRENT.get().shared();

    /** JUnit calls this, and only in a repetition. */
    public RepeatedClass() {}

    @Override
    public <T> T interceptTestClassConstructor(
            final Invocation<T> invocation,
            final ReflectiveInvocationContext<Constructor<T>> constructor,
            final ExtensionContext context)
            throws Throwable {
        shared.restore();
        final T instance = shared.instanceOf(constructor.getExecutable().getDeclaringClass());
        if (instance == null) {
            return invocation.proceed();
        }
        invocation.skip();
        return instance;
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        shared.restore();
    }

    @Override
    public void interceptBeforeAllMethod(
            final Invocation<Void> invocation,
            final ReflectiveInvocationContext<Method> method,
            final ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptAfterAllMethod(
            final Invocation<Void> invocation,
            final ReflectiveInvocationContext<Method> method,
            final ExtensionContext context) {
        invocation.skip();
    }
}
