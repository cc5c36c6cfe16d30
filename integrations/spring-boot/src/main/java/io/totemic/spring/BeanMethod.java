/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A method of a bean that has one of the starter's annotations. */
record BeanMethod<A extends Annotation>(
        ConfigurableListableBeanFactory beans, String bean, Class<?> owner, Method method, A annotation) {

    /** Looks at the classes of the beans, so that a lazy bean without such a method is not created. */
    static <A extends Annotation> List<BeanMethod<A>> allIn(
            final ConfigurableListableBeanFactory beans, final Class<A> type) {
        final List<BeanMethod<A>> all = new ArrayList<>();
        for (final String name : beans.getBeanNamesForType(Object.class, true, false)) {
            final Class<?> target = ScopedProxyUtils.isScopedTarget(name) ? null : classOf(beans, name);
            if (target != null
                    && !target.getName().startsWith("org.springframework.")
                    && AnnotationUtils.isCandidateClass(target, type)) {
                final MethodIntrospector.MetadataLookup<A> lookup =
                        method -> AnnotatedElementUtils.findMergedAnnotation(method, type);
                MethodIntrospector.selectMethods(target, lookup)
                        .forEach((method, found) ->
                                all.add(new BeanMethod<>(beans, name, ClassUtils.getUserClass(target), method, found)));
            }
        }
        return all;
    }

    /** Null if it is not known. */
    private static Class<?> classOf(final ConfigurableListableBeanFactory beans, final String name) {
        try {
            return AutoProxyUtils.determineTargetClass(beans, name);
        } catch (final BeansException | LinkageError ofUnusedLazyBean) {
            return null;
        }
    }

    /** An error for the author of the method. */
    IllegalStateException wrong(final String rule, final Exception cause) {
        return new IllegalStateException(
                "@" + annotation.annotationType().getSimpleName() + " on " + this + ": " + rule, cause);
    }

    /** Such as {@code @JobListener Mails.send}. */
    String title() {
        return "@" + annotation.annotationType().getSimpleName() + " " + this;
    }

    /** A text of the annotation, with its placeholders replaced and its expressions evaluated. */
    String resolve(final String text, final Environment environment) {
        final String replaced = environment.resolveRequiredPlaceholders(text);
        final BeanExpressionResolver expressions = beans.getBeanExpressionResolver();
        if (!replaced.contains("#{") || expressions == null) {
            return replaced;
        }
        try {
            final Object value = expressions.evaluate(replaced, new BeanExpressionContext(beans, null));
            require(value != null, "the expression " + text + " has no value");
            return value.toString();
        } catch (final BeansException failure) {
            throw wrong(
                    "the expression " + text + " has failed: "
                            + failure.getMostSpecificCause().getMessage(),
                    failure);
        }
    }

    void require(final boolean holds, final String rule) {
        if (!holds) {
            throw wrong(rule, null);
        }
    }

    /** The type of its only parameter. */
    ResolvableType parameter() {
        require(method.getParameterCount() == 1, "it must have one parameter, and cannot be a suspending function");
        return ResolvableType.forMethodParameter(method, 0, owner);
    }

    /** The class of the values, as the parameter or its type argument names it. */
    Class<?> valuesOf(final ResolvableType type) {
        final Class<?> values = type.resolve(Object.class);
        require(
                values != Object.class && !type.hasGenerics(),
                "the values must have a class without type arguments: put them into a record");
        return ClassUtils.resolvePrimitiveIfNecessary(values);
    }

    /** What calls the method through the proxies of the bean, such as that for transactions, and awaits its result. */
    Invoker invoker() {
        final boolean returnsStage = CompletionStage.class.isAssignableFrom(method.getReturnType());
        require(returnsStage || method.getReturnType() == void.class, "it must return void or a CompletionStage");
        require(
                returnsStage
                        || Stream.of(method, owner)
                                .noneMatch(each -> AnnotatedElementUtils.hasAnnotation(each, Async.class)),
                "with @Async it would count as done before it has run: leave that out, or return a CompletableFuture");
        final Object target = beans.getBean(bean);
        require(
                !AopUtils.isCglibProxy(target) || !Modifier.isFinal(method.getModifiers()),
                "it must not be final, because the proxy of its bean would call it without its fields");
        final Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        return arguments -> {
            try {
                if (invocable.invoke(target, arguments) instanceof CompletionStage<?> stage) {
                    stage.toCompletableFuture().join();
                }
            } catch (final InvocationTargetException thrown) {
                ReflectionUtils.rethrowException(thrown.getCause());
            }
        };
    }

    interface Invoker {
        void call(Object... arguments) throws Exception;
    }

    @Override
    public String toString() {
        return owner.getSimpleName() + "." + method.getName();
    }
}
