/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** One client dies, hangs, is cut off or is slow. The other instances must go on, and no node may be called sick. */
final class ClientFault implements Episode {
    private static final Duration PAUSE_MAX = Duration.ofSeconds(20);
    private static final Duration DELAY_MAX = Duration.ofSeconds(3);

    private enum Kind {
        KILLED,
        PAUSED,
        CUT_OFF,
        SLOW
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final Application application = cast.application();
        final ClientInstance victim = stage.anyOf(application.clients());
        final Kind kind = stage.anyOf(List.of(Kind.values()));
        final String name = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        stage.findings().tell(victim + " is " + name);
        stage.findings().count("faults: client is " + name);
        final Duration delay = kind == Kind.SLOW ? stage.upTo(DELAY_MAX) : Duration.ZERO;
        switch (kind) {
            case KILLED -> application.replace(victim);
            case PAUSED -> victim.client().pause(stage.upTo(PAUSE_MAX));
            case CUT_OFF -> victim.client().cutOff();
            case SLOW -> victim.client().delay(delay);
        }
        final List<Workload> workloads = application.workloadsOf(application.instances());
        final Diagnoses diagnoses =
                new Diagnoses(stage, cast.operator(), stage.hosts().nodes());
        final Progress progress = new Progress(stage, workloads);
        if (kind == Kind.SLOW) {
            // A read and a write, each there and back.
            progress.allowSlowTurn(victim, delay.multipliedBy(4));
        }
        stage.hosts().onClientFault();
        progress.watch(
                stage.upTo(TimeLimits.CLIENT),
                stage.limits().standstill(0, Duration.ZERO).plus(TimeLimits.CLIENT),
                diagnoses::look);
    }
}
