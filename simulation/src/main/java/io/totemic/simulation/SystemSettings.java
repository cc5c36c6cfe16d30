/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;

/** The configuration of simulated actor systems: the application's own, but each dispatcher is the simulation's. */
final class SystemSettings {

    private static final Set<String> TYPES = Set.of("Dispatcher", "PinnedDispatcher", "BalancingDispatcher");
    private static final Set<String> EXECUTORS = Set.of(
            "default-executor",
            "fork-join-executor",
            "thread-pool-executor",
            "affinity-pool-executor",
            "virtual-thread-executor");

    /** One message at a time, so that the seed chooses between mailboxes after each. */
    private static final Map<String, Object> SIMULATED =
            Map.of("type", "Dispatcher", "executor", SimulatedDispatcher.class.getName(), "throughput", 1);

    private static Config plain;
    private static Config forUsers;

    private SystemSettings() {}

    /** For runs without the agent. */
    static synchronized Config plain() {
        plain = plain == null ? load("totemic-simulation") : plain;
        return plain;
    }

    static synchronized Config forUsers() {
        forUsers = forUsers == null ? load("totemic-test-kit") : forUsers;
        return forUsers;
    }

    private static Config load(final String resource) {
        final Config written =
                ConfigFactory.parseResourcesAnySyntax(resource).withFallback(ConfigFactory.defaultApplication());
        return simulated(ConfigFactory.load(written).root()).toConfig();
    }

    private static ConfigObject simulated(final ConfigObject block) {
        if (isOneOf(block.get("type"), TYPES, MessageDispatcherConfigurator.class)
                || isOneOf(block.get("executor"), EXECUTORS, ExecutorServiceConfigurator.class)) {
            return ConfigValueFactory.fromMap(SIMULATED).withFallback(block);
        }
        ConfigObject changed = block;
        for (final Map.Entry<String, ConfigValue> entry : block.entrySet()) {
            if (entry.getValue() instanceof ConfigObject inner) {
                changed = changed.withValue(entry.getKey(), simulated(inner));
            }
        }
        return changed;
    }

    /** Whether the value is one of these names, or names a subclass of {@code type}. */
    private static boolean isOneOf(final ConfigValue value, final Set<String> names, final Class<?> type) {
        if (value == null || !(value.unwrapped() instanceof String name)) {
            return false;
        }
        try {
            return names.contains(name)
                    || type.isAssignableFrom(
                            Class.forName(name, false, Thread.currentThread().getContextClassLoader()));
        } catch (final ClassNotFoundException | LinkageError noClass) {
            return false;
        }
    }
}
