/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.embedded.EmbeddedNode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;

/** Keeps each node that is a bean from leaving at SIGTERM before Spring has stopped the beans that use it. */
final class NodeLeavesLast implements DestructionAwareBeanPostProcessor {
    private final Map<EmbeddedNode, Runnable> releases = new ConcurrentHashMap<>();

    @Override
    public Object postProcessAfterInitialization(final Object bean, final String name) {
        if (bean instanceof EmbeddedNode node) {
            releases.computeIfAbsent(node, EmbeddedNode::holdDuringExit);
        }
        return bean;
    }

    @Override
    public boolean requiresDestruction(final Object bean) {
        return bean instanceof EmbeddedNode;
    }

    @Override
    public void postProcessBeforeDestruction(final Object bean, final String name) {
        if (bean instanceof EmbeddedNode node) {
            Optional.ofNullable(releases.remove(node)).ifPresent(Runnable::run);
        }
    }
}
