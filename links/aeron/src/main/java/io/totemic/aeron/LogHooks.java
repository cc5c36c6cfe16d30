/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.buffer.LogFactory;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;

/** Makes driver and client take their logs from a {@link LogReserve}. Aeron's settings for that are not public. */
record LogHooks(Method ofDriver, Method ofClient, Field mappedLogs) {

    /** Empty if an application has brought a version of Aeron without them, which then creates its own files. */
    static Optional<LogHooks> find() {
        try {
            final ClassLoader loader = Aeron.class.getClassLoader();
            final LogHooks hooks = new LogHooks(
                    MediaDriver.Context.class.getDeclaredMethod("logFactory", LogFactory.class),
                    Aeron.Context.class.getDeclaredMethod(
                            "logBuffersFactory", loader.loadClass("io.aeron.LogBuffersFactory")),
                    loader.loadClass("io.aeron.ClientConductor").getDeclaredField("logBuffersByIdMap"));
            AccessibleObject.setAccessible(
                    new AccessibleObject[] {hooks.ofDriver, hooks.ofClient, hooks.mappedLogs}, true);
            return Optional.of(hooks);
        } catch (final ReflectiveOperationException | RuntimeException otherwiseMade) {
            return Optional.empty();
        }
    }

    void install(final LogReserve logs, final MediaDriver.Context driver, final Aeron.Context client) {
        final Class<?> factory = ofClient.getParameterTypes()[0];
        final Object lookUp = Proxy.newProxyInstance(
                factory.getClassLoader(),
                new Class<?>[] {factory},
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(logs, arguments)
                        : logs.named((String) arguments[0]));
        try {
            ofDriver.invoke(driver, logs);
            ofClient.invoke(client, lookUp);
        } catch (final ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The client forgets a log only when it unmaps it, which it never does with those of the reserve. */
    void forgetReturned(final LogReserve logs, final Aeron client) {
        try {
            final Map<?, ?> byRegistration =
                    (Map<?, ?>) mappedLogs.get(client.conductorAgentInvoker().agent());
            logs.onReturn(byRegistration::remove);
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
