/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.totemic.Totemic;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.NodeMeters;
import java.util.Optional;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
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
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.TaskScheduler;

/** A node or a client that starts with the context, and leaves after the web server and all beans that use it. */
@AutoConfiguration
@ConditionalOnProperty(name = "totemic.enabled", matchIfMissing = true)
@EnableConfigurationProperties(TotemicProperties.class)
public class TotemicAutoConfiguration {

    /** Never lazy, so that a wrong token or certificate fails the start. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    @Conditional(ClientMode.class)
    TotemicClient totemicClient(final TotemicProperties properties) {
        return ConfiguredClient.connect(properties);
    }

    @Bean
    @Conditional(ClientMode.class)
    Backend totemicClientBackend(final TotemicClient client) {
        return new ClientBackend(client);
    }

    @Bean
    ListenerLifecycle totemicListeners(
            final ConfigurableApplicationContext context,
            final Backend backend,
            final TotemicProperties properties,
            final ObjectProvider<ObservationRegistry> registry) {
        final ConfigurableListableBeanFactory beans = context.getBeanFactory();
        final Environment environment = context.getEnvironment();
        return new ListenerLifecycle(
                () -> {
                    final ObservedJobs observed =
                            new ObservedJobs(registry.getIfUnique(() -> ObservationRegistry.NOOP));
                    backend.activities().onStarted(observed);
                    final var listeners = new DeclaredListeners(beans, environment, backend, properties, observed);
                    final var schedules = new DeclaredSchedules(beans, environment, backend, properties);
                    return Stream.concat(listeners.open().stream(), schedules.open().stream())
                            .toList();
                },
                backend.activities(),
                context::isClosed);
    }

    @Bean
    LastCalls totemicLastCalls(final ConfigurableApplicationContext context, final Backend backend) {
        return new LastCalls(backend.activities(), context::isClosed);
    }

    /** Runs before the properties are bound, because Spring's own refusal does not say which name was meant. */
    @Bean
    static BeanFactoryPostProcessor totemicPropertyCheck(final Environment environment) {
        return beans -> PropertyNames.check(
                environment, !isStarters(beans, "totemicNode") && !isStarters(beans, "totemicClient"));
    }

    @Bean
    @ConditionalOnClass(EmbeddedNode.class)
    static BeanPostProcessor totemicLeavesLast() {
        return new NodeLeavesLast();
    }

    /** Whether the bean is the starter's, and not one of the application that has the same name. */
    private static boolean isStarters(final ConfigurableListableBeanFactory beans, final String name) {
        // After AOT processing, only the factory method tells where a definition comes from.
        return beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition bean
                && Optional.ofNullable(bean.getResolvedFactoryMethod())
                        .map(method -> method.getDeclaringClass().getName())
                        .orElse(String.valueOf(bean.getFactoryBeanName()))
                        .startsWith(TotemicAutoConfiguration.class.getName());
    }

    /** In a class of their own, because a client may lack the types of these beans. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(ClientMode.Off.class)
    static class Node {

        /** Never lazy: the other nodes need its vote. */
        @Bean
        @Lazy(false)
        @ConditionalOnMissingBean
        EmbeddedNode totemicNode(
                final TotemicProperties properties,
                final Environment environment,
                final ObjectProvider<NodeBuilderCustomizer> customizers) {
            return ConfiguredNode.start(
                    properties,
                    new AloneMode(environment),
                    environment.getProperty("spring.application.name", "application"),
                    customizers.orderedStream().toList());
        }

        @Bean
        Backend totemicNodeBackend(final EmbeddedNode node, final Totemic totemic) {
            return new NodeBackend(node, totemic);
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
                                    AvailabilityChangeEvent.publish(
                                            ready.getApplicationContext(), LivenessState.BROKEN);
                                }
                            },
                            totemic.services().callbacks());
        }

        @Bean
        MeterBinder totemicMeters(final Totemic totemic) {
            return new NodeMeters(totemic);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.totemic.enabled", matchIfMissing = true)
    static class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "totemicHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator totemicHealthIndicator(
                final Backend backend, final ListenerLifecycle listeners) {
            return () -> {
                final NodeHealth health = backend.health().without(listeners.stopped());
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
        HealthIndicator totemicHealthIndicator(final Backend backend, final ListenerLifecycle listeners) {
            return () -> {
                final NodeHealth health = backend.health().without(listeners.stopped());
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
        LockProvider totemicLockProvider(final Backend backend) {
            return new TotemicLockProvider(backend.claims());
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
        static BeanFactoryPostProcessor totemicDistributedLocks() {
            return beans -> {
                if (isStarters(beans, "totemicLockRegistry") && beans instanceof BeanDefinitionRegistry registry) {
                    DistributedLockRegistry.addTo(registry, "totemicLockRegistry");
                }
            };
        }

        @Bean
        @ConditionalOnMissingBean
        LockRegistry totemicLockRegistry(final Backend backend) {
            return key -> {
                // Other objects may print differently on each node.
                if (key instanceof String name) {
                    return backend.coordinator().lock(name).withUntimedReentry();
                }
                throw new IllegalArgumentException("the key of a lock is " + key + ", must be a String");
            };
        }
    }
}
