/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Holds if the application is a client. {@code totemic.alone} can outrank the servers, as it can the peers. */
final class ClientMode implements Condition {

    static final boolean HAS_NODE_JARS =
            ClassUtils.isPresent("io.totemic.management.NodeMeters", ClientMode.class.getClassLoader());

    /** Holds if the application is a node. */
    static final class Off implements Condition {
        @Override
        public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata bean) {
            new AloneMode(context.getEnvironment()).check();
            if (!HAS_NODE_JARS && !isOn(context.getEnvironment())) {
                throw new IllegalStateException("set totemic.servers for a client, and leave out totemic.alone;"
                        + " a node needs the dependency io.totemic:totemic-spring-boot-starter");
            }
            return !isOn(context.getEnvironment());
        }
    }

    static boolean isOn(final Environment environment) {
        final Binder properties = Binder.get(environment);
        final List<String> servers = properties
                .bind("totemic.servers", Bindable.listOf(String.class))
                .orElse(List.of());
        final String folder =
                properties.bind("totemic.client-folder", String.class).orElse("");
        return (!servers.isEmpty() || !folder.isEmpty()) && !new AloneMode(environment).isOn();
    }

    @Override
    public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata bean) {
        return isOn(context.getEnvironment());
    }
}
