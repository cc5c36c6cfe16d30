/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One instance of one release. It opens each feature at its start or at the first use, and writes to all of them. */
final class FeatureUser {

    private static final int LAZY_IN = 3;
    private static final int WRITES_IN = 6;
    private static final int CLOSES_IN = 5;

    private final Stage stage;
    private final NodeInstance instance;
    private final List<Feature> release;
    private final Map<Feature, Feature.Handle> handles = new HashMap<>();
    private final Set<Feature> writing = new HashSet<>();
    private final Set<Feature> used = new HashSet<>();
    private final boolean keeps;

    /** An application on a node that does not keep has to open its states at the start, and to leave them open. */
    FeatureUser(final Stage stage, final NodeInstance instance, final List<Feature> release) {
        this.stage = stage;
        this.instance = instance;
        this.release = release;
        keeps = NodeServices.of(instance.totemic()).registry().keeping().host() != Keeping.Host.NONE;
        // A real node can always ask for the files of the others, but a simulated one only once it has taken a file.
        NodeServices.of(instance.totemic()).resources().files().take("nothing").close();
        release.stream()
                .filter(feature -> !keeps || feature.kind == Feature.Kind.MACHINE || !stage.isDrawn(LAZY_IN))
                .forEach(this::open);
    }

    private Feature.Handle open(final Feature feature) {
        return handles.computeIfAbsent(feature, absent -> feature.open(instance.totemic()));
    }

    void step() {
        for (final Feature feature : release) {
            if (!writing.contains(feature) && stage.isDrawn(WRITES_IN)) {
                write(feature);
            }
        }
    }

    private void write(final Feature feature) {
        final String value = feature.nextValue();
        writing.add(feature);
        instance.await(
                open(feature).write().apply(value),
                result -> {
                    feature.onConfirmed(value);
                    used.add(feature);
                    writing.remove(feature);
                },
                reason -> writing.remove(feature));
        // As try-with-resources does.
        if (keeps && feature.isKeptOnDisk() && stage.isDrawn(CLOSES_IN)) {
            handles.remove(feature).close().run();
        }
    }

    /** A feature that no write of this instance has reached yet, although it needs no other instance. */
    Optional<Feature> unserved() {
        return release.stream()
                .filter(feature -> feature.kind != Feature.Kind.MACHINE && !used.contains(feature))
                .findFirst();
    }
}
