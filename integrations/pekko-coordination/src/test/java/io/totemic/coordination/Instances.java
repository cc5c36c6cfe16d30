/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows where each singleton and each entity of a cluster runs. An instance counts from its start to its
 * {@code PostStop}, and both are noted under one lock, so that no overlap is too short to be found.
 */
final class Instances {

    /** An instance started on the last of these nodes while it ran on the others. */
    record Overlap(String name, List<Integer> on) {}

    private static final Logger LOG = LoggerFactory.getLogger(Instances.class);

    private final Map<String, List<Integer>> running = new TreeMap<>();
    private final Map<String, Set<String>> receivers = new TreeMap<>();
    private final List<Overlap> overlaps = new ArrayList<>();
    private int starts;

    /** An actor of which the cluster must have at most one with this name. */
    Behavior<String> instance(final String name, final int node) {
        return Behaviors.setup(context -> {
            onStart(name, node);
            return Behaviors.receive(String.class)
                    .onAnyMessage(message -> {
                        onMessage(name, message);
                        return Behaviors.same();
                    })
                    .onSignal(PostStop.class, signal -> {
                        onStop(name, node);
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private synchronized void onStart(final String name, final int node) {
        LOG.info("{} starts on node {}", name, node);
        final List<Integer> on = running.computeIfAbsent(name, same -> new ArrayList<>());
        on.add(node);
        starts++;
        if (on.size() > 1) {
            overlaps.add(new Overlap(name, List.copyOf(on)));
        }
    }

    private synchronized void onStop(final String name, final int node) {
        LOG.info("{} stops on node {}", name, node);
        running.get(name).remove(Integer.valueOf(node));
    }

    private synchronized void onMessage(final String name, final String message) {
        receivers.computeIfAbsent(message, same -> new TreeSet<>()).add(name);
    }

    synchronized List<Integer> nodesOf(final String name) {
        return List.copyOf(running.getOrDefault(name, List.of()));
    }

    synchronized Set<String> receiversOf(final String message) {
        return new TreeSet<>(receivers.getOrDefault(message, Set.of()));
    }

    synchronized List<Overlap> overlaps() {
        return List.copyOf(overlaps);
    }

    synchronized int starts() {
        return starts;
    }
}
