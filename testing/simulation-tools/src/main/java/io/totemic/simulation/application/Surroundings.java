/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.config.ClusterConfig;
import io.totemic.map.MapSettings;
import io.totemic.protocol.NodeSet;
import java.time.Duration;
import java.util.function.BiFunction;

/**
 * What the caller of an {@link ApplicationRun} decides, because all kinds of history vary it alike.
 *
 * @param fileOf the configuration file that lists these nodes, with a {@code consensus} that is so much longer than
 *     usual
 * @param silence {@code totemic.silence} in that file; zero if it is off
 * @param mapSettings the settings with which the nodes open their map
 * @param sideFault may begin or end the fault of a redundant link
 */
public record Surroundings(
        BiFunction<NodeSet, Duration, ClusterConfig> fileOf,
        Duration silence,
        MapSettings<String, String> mapSettings,
        Runnable sideFault) {}
