/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.SimulationFailure;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.PreviousRelease;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** One run of a whole application through a few faults and procedures, all drawn from the seed of its cluster. */
public final class ApplicationRun {
    private static final int EPISODES = 3;

    /** One run in so many ends with a deploy, which lasts as long as all other episodes together. */
    private static final int DEPLOY_IN = 4;

    /** The rollouts come last, because they leave states behind. */
    private static final int ROLLOUTS_IN = 11;

    private static final long LAST_RING_OF_COROSYNC = 40;
    private static final Duration CALM_MAX = Duration.ofMillis(1_500);

    /** What a run does. */
    public enum Scope {
        EVERYTHING,
        /** Nothing but releases and rollbacks, so that a seed takes little time. */
        ROLLOUTS
    }

    private final Surroundings surroundings;
    private final Scope scope;
    private final Stage stage;
    private final Findings findings;

    /** For this cluster, in which all nodes are down. Its nodes are the hosts, of which it needs at least three. */
    public ApplicationRun(final SimulatedCluster cluster, final Surroundings surroundings, final Scope scope) {
        if (cluster.all().size() < Setup.NODES_MIN) {
            throw new IllegalArgumentException(
                    "an application has " + cluster.all().size() + " hosts, must have at least " + Setup.NODES_MIN);
        }
        this.surroundings = surroundings;
        this.scope = scope;
        final SplittableRandom random = cluster.random().split();
        final Setup drawn = Setup.drawn(cluster.all(), cluster.seed(), random);
        final Setup setup = scope == Scope.ROLLOUTS ? drawn.forRollouts() : drawn;
        findings = new Findings(cluster);
        stage = new Stage(
                cluster,
                random,
                setup,
                new Hosts(cluster, surroundings.fileOf()),
                new TimeLimits(
                        surroundings
                                .fileOf()
                                .apply(setup.nodes(), Duration.ZERO)
                                .totem(),
                        surroundings.silence(),
                        cluster.all().size()),
                findings);
    }

    /** Runs until the end or the first violation, which it returns with the story of the run. */
    public Optional<String> run() {
        try {
            if (scope == Scope.ROLLOUTS) {
                play("rollouts", new Rollouts(), start(new Application(stage, false)));
            } else {
                play();
            }
            return Optional.empty();
        } catch (final Findings.Violation violation) {
            return Optional.of(violation.getMessage() + "; " + findings.story());
        } catch (final SimulationFailure failure) {
            return Optional.of("Failure: " + failure.getMessage() + "\n  " + findings.story());
        } finally {
            findings.counts().put("seconds of virtual time", stage.now().toSeconds());
        }
    }

    /** Statistics, by what was counted. */
    public SortedMap<String, Long> counts() {
        return findings.counts();
    }

    private Episode.Cast start(final Application application) {
        final Operator operator = new Operator(stage);
        final Checkpoint checkpoint = new Checkpoint(stage, application, operator);
        final Episode.Cast cast = new Episode.Cast(stage, application, operator, checkpoint, surroundings.sideFault());
        prepareHosts();
        application.install(surroundings.mapSettings());
        stage.hosts().start(stage.hosts().nodes());
        operator.awaitRing();
        return cast;
    }

    private void play() {
        final Application application = new Application(stage, true);
        final Episode.Cast cast = start(application);
        IntStream.range(0, stage.setup().hasOnlyKeepers() ? 3 : 2).forEach(any -> application.startClient());
        if (stage.setup().beginsWithPreviousRelease()) {
            stage.runFor(stage.limits().takeover().plus(stage.upTo(CALM_MAX)));
            new RollingRestart().play(cast);
        }
        cast.checkpoint().pass();
        for (int number = 0; number < EPISODES; number++) {
            final Episodes.Choice choice =
                    Episodes.draw(stage, number == 0 && stage.setup().hasOldRings() && stage.isDrawn(2));
            stage.runFor(stage.upTo(CALM_MAX));
            play(choice.name(), choice.episode(), cast);
        }
        final Episode deploy = new Deploy();
        if (stage.isDrawn(DEPLOY_IN) && deploy.isPossible(stage)) {
            play("deploy", deploy, cast);
        }
        final Episode careless = new CarelessUsers();
        if (careless.isPossible(stage)) {
            play("careless users", careless, cast);
        }
        final Episode rollouts = new Rollouts();
        if (Math.floorMod(stage.cluster().seed(), ROLLOUTS_IN) == 0 && rollouts.isPossible(stage)) {
            play("rollouts", rollouts, cast);
        }
    }

    private void play(final String name, final Episode episode, final Episode.Cast cast) {
        findings.tell(name.toUpperCase(Locale.ROOT));
        findings.count("episodes: " + name);
        episode.play(cast);
        findings.tell("repair");
        cast.checkpoint().pass();
    }

    private void prepareHosts() {
        final Setup setup = stage.setup();
        final SimulatedCluster cluster = stage.cluster();
        setup.traits().forEach(trait -> findings.count("runs with " + trait));
        findings.tell("nodes " + setup.nodes() + ", keepers {" + setup.keepers() + "}, busy {" + setup.busy() + "}, "
                + setup.traits());
        cluster.usePrefix(setup.prefix()).beginRingsBehind(setup.initialSeq());
        if (setup.isEncrypted()) {
            cluster.encrypt();
        } else if (setup.mayEncryptLater()) {
            cluster.allowEncryption();
        }
        for (final NodeId host : cluster.all()) {
            cluster.host(host.value())
                    .drift(Application.DRIFT_MAX_PER_MILLE * stage.random().nextInt(2));
            if (setup.followsCorosync()) {
                cluster.host(host.value()).inheritRingSeq(LAST_RING_OF_COROSYNC);
            }
            if (setup.beginsWithPreviousRelease()) {
                cluster.act(new Action.Build(host, PreviousRelease.LEVEL));
            }
        }
        stage.hosts().distribute(setup.nodes());
        stage.hosts().heal();
    }
}
