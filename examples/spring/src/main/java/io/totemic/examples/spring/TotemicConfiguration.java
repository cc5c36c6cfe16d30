/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import com.typesafe.config.ConfigFactory;
import io.totemic.ReadinessCheck;
import io.totemic.Totemic;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** A node that starts and leaves with the application context, and its health indicators. */
@Configuration(proxyBeanMethods = false)
class TotemicConfiguration implements DisposableBean {

    private static final long PROBE_MS = 800;

    private final ActorSystem<Void> system;

    /** Properties of Spring that begin with {@code totemic.} override {@code application.conf}. */
    TotemicConfiguration(final Environment environment) {
        final Map<String, String> properties =
                Binder.get(environment).bindOrCreate("totemic", Bindable.mapOf(String.class, String.class));
        system = ActorSystem.create(
                Behaviors.empty(),
                "totemic",
                ConfigFactory.load(ConfigFactory.parseMap(properties)
                        .atKey("totemic")
                        .withFallback(ConfigFactory.defaultApplication())));
    }

    /** Does not wait for a ring. A wrong configuration or a port in use fails the start of the application. */
    @Bean
    Totemic totemic() {
        final Totemic totemic = Totemic.get(system);
        totemic.start().toCompletableFuture().join();
        return totemic;
    }

    @Bean
    HealthIndicator totemicReady(final Totemic totemic) {
        final ReadinessCheck check = new ReadinessCheck(system.classicSystem());
        return () -> {
            final boolean isReady = check.get()
                    .toCompletableFuture()
                    .completeOnTimeout(false, PROBE_MS, TimeUnit.MILLISECONDS)
                    .join();
            return (isReady ? Health.up() : Health.outOfService())
                    .withDetail("replicas", totemic.replicas().status())
                    .build();
        };
    }

    /** A node that has failed needs a new process. One without quorum does not: a restart would cost its state. */
    @Bean
    HealthIndicator totemicAlive(final Totemic totemic) {
        final CompletableFuture<?> terminated = totemic.whenTerminated().toCompletableFuture();
        return () -> (terminated.isDone() ? Health.down() : Health.up()).build();
    }

    /** Called after the web server and all beans that use the node have stopped. The node hands over and leaves. */
    @Override
    public void destroy() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
