/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.totemic.Totemic;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.NodeMeters;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.TaskScheduler;

/** A node that starts with the application context, and leaves after the web server and all beans that use it. */
@AutoConfiguration
@ConditionalOnProperty(name = "totemic.enabled", matchIfMissing = true)
@EnableConfigurationProperties(TotemicProperties.class)
public class TotemicAutoConfiguration {

    /** Never lazy: the other nodes need its vote. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    EmbeddedNode totemicNode(final TotemicProperties properties, final Environment environment) {
        return ConfiguredNode.start(properties, environment.getProperty("spring.application.name", "application"));
    }

    @Bean
    @ConditionalOnMissingBean
    Totemic totemic(final EmbeddedNode node) {
        return node.totemic();
    }

    /** A node that has ended needs a new process. One without quorum does not: a restart might cost its state. */
    @Bean
    ApplicationListener<ApplicationReadyEvent> totemicLiveness(final Totemic totemic) {
        return ready -> totemic.whenTerminated()
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (!ready.getApplicationContext().isClosed()) {
                                AvailabilityChangeEvent.publish(ready.getApplicationContext(), LivenessState.BROKEN);
                            }
                        },
                        totemic.callbacks());
    }

    @Bean
    MeterBinder totemicMeters(final Totemic totemic) {
        return new NodeMeters(totemic);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.totemic.enabled", matchIfMissing = true)
    static class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "totemicHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator totemicHealthIndicator(final Totemic totemic) {
            return () -> {
                final NodeHealth health = NodeHealth.of(totemic);
                return org.springframework.boot.actuate.health.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.totemic.enabled", matchIfMissing = true)
    @ConditionalOnMissingClass("org.springframework.boot.actuate.health.HealthIndicator")
    static class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = "totemicHealthIndicator")
        HealthIndicator totemicHealthIndicator(final Totemic totemic) {
            return () -> {
                final NodeHealth health = NodeHealth.of(totemic);
                return Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockProvider.class)
    @ConditionalOnMissingBean(LockProvider.class)
    static class ShedLock {
        @Bean
        @Lazy(false)
        LockProvider totemicLockProvider(final Totemic totemic) {
            return new TotemicLockProvider(totemic);
        }

        /** Schedulers end first, so that their last jobs can unlock. */
        @Bean
        static BeanFactoryPostProcessor totemicOutlivesSchedulers() {
            return new AbstractDependsOnBeanFactoryPostProcessor(TaskScheduler.class, "totemicLockProvider") {};
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockRegistry.class)
    static class Integration {
        @Bean
        @ConditionalOnMissingBean
        LockRegistry totemicLockRegistry(final EmbeddedNode node) {
            return key -> {
                // Other objects may print differently on each node.
                if (key instanceof String name) {
                    return node.lock(name);
                }
                throw new IllegalArgumentException("the key of a lock is " + key + ", must be a String");
            };
        }
    }
}
