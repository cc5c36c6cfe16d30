/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.log.NodeLoggers;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.ClassUtils;

/**
 * The {@code LockRegistry<DistributedLock>} of Spring Integration 7, with the locks of the starter's plain registry.
 * The starter also runs with version 6, which lacks that interface, so the locks are proxies.
 */
final class DistributedLockRegistry implements LockRegistry {
    private static final String BEAN = "totemicDistributedLockRegistry";
    private static final String LOCK_TYPE = "org.springframework.integration.support.locks.DistributedLock";

    private final LockRegistry plain;
    private final Class<?> lockType;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private DistributedLockRegistry(final LockRegistry plain, final Class<?> lockType) {
        this.plain = plain;
        this.lockType = lockType;
    }

    static LockRegistry of(final LockRegistry plain) {
        return new DistributedLockRegistry(
                plain, ClassUtils.resolveClassName(LOCK_TYPE, LockRegistry.class.getClassLoader()));
    }

    /** Adds a bean beside the plain registry of this name. Spring chooses it only where its exact type is wanted. */
    static void addTo(final BeanDefinitionRegistry beans, final String plain) {
        final ClassLoader loader = LockRegistry.class.getClassLoader();
        if (beans.containsBeanDefinition(plain)
                && !beans.containsBeanDefinition(BEAN)
                && ClassUtils.isPresent(LOCK_TYPE, loader)) {
            final Class<?> lockType = ClassUtils.resolveClassName(LOCK_TYPE, loader);
            // AOT processing cannot generate code for a lambda.
            final RootBeanDefinition bean = new RootBeanDefinition(DistributedLockRegistry.class);
            bean.setUniqueFactoryMethodName("of");
            bean.getConstructorArgumentValues().addIndexedArgumentValue(0, new RuntimeBeanReference(plain));
            bean.setTargetType(ResolvableType.forClassWithGenerics(LockRegistry.class, lockType));
            bean.setFallback(true);
            bean.setDependsOn(plain);
            beans.registerBeanDefinition(BEAN, bean);
        }
    }

    @Override
    public Lock obtain(final Object key) {
        final Lock lock = plain.obtain(key);
        return (Lock) Proxy.newProxyInstance(
                lockType.getClassLoader(),
                new Class<?>[] {lockType},
                (proxy, method, arguments) -> call(proxy, lock, method, arguments));
    }

    @SuppressWarnings({"ReferenceEquality", "LockNotBeforeTry"}) // the caller unlocks
    private Object call(final Object proxy, final Lock lock, final Method method, final Object[] arguments)
            throws Throwable {
        if (method.getName().equals("equals")) {
            return proxy == arguments[0];
        }
        if (method.getDeclaringClass().isInstance(lock)) {
            try {
                return method.invoke(lock, arguments);
            } catch (final InvocationTargetException e) {
                throw e.getCause();
            }
        }
        // The methods of DistributedLock itself: lock(ttl) and tryLock(waitTime, ttl).
        if (!hasWarned.getAndSet(true)) {
            NodeLoggers.get("totemic.LOCK")
                    .warn("The time to live of a DistributedLock has no effect: a lock of Totemic is held until it is"
                            + " unlocked, or its node ends or is cut off");
        }
        return switch (method.getName()) {
            case "lock" -> {
                lock.lock();
                yield null;
            }
            case "tryLock" -> lock.tryLock(TimeUnit.NANOSECONDS.convert((Duration) arguments[0]), TimeUnit.NANOSECONDS);
            default -> throw new UnsupportedOperationException(method.toString());
        };
    }
}
