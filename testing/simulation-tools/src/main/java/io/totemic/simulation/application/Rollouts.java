/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.TotemicNode;
import io.totemic.memory.FrozenState;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.engine.BackupAttempt;
import io.totemic.replicated.engine.Backups;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.PreviousRelease;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Releases add and drop states and fields, and are rolled back at any point. Each deploy restarts one instance, and
 * waits for its readiness probe. No deploy may stick, nothing confirmed may be lost, and nothing destroyed may return.
 * A backup is taken now and then, and must be whole.
 *
 * <p>In one run of three, instances may also be old: they run the previous release of Totemic, and have opted out of
 * keeping the states of the cluster, so they hold only what their application opens.
 */
final class Rollouts implements Episode {

    private static final int DEPLOYS = 4;
    private static final int FEATURES_MAX = 6;
    private static final int STEPS_PER_BACKUP = 40;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration CALM_MAX = Duration.ofSeconds(2);

    /** The format in which a replica exports its label. */
    private final List<Feature> features = new ArrayList<>();

    private final List<List<Feature>> releases = new ArrayList<>(List.of(List.of()));
    private final Map<NodeId, List<Feature>> installed = new TreeMap<>();
    private final Map<NodeInstance, FeatureUser> users = new LinkedHashMap<>();

    /** The features that no instance has opened since they were destroyed. */
    private final Set<Feature> destroyed = new LinkedHashSet<>();

    private Cast cast;
    private Stage stage;
    private Accounts accounts;
    private boolean mayBeOld;
    private NodeSet old = NodeSet.EMPTY;

    /** An old ring cannot carry the rounds of so many states, and a small budget would make topics give way. */
    @Override
    public boolean isPossible(final Stage given) {
        return !given.setup().hasOnlyKeepers()
                && !given.setup().hasOldRings()
                && !given.setup().hasSmallBudget()
                && given.hosts().nodes().size() >= Setup.NODES_MIN;
    }

    @Override
    public void play(final Cast given) {
        cast = given;
        stage = given.stage();
        accounts = new Accounts(stage);
        mayBeOld = Math.floorMod(stage.cluster().seed(), 3) == 0;
        if (mayBeOld || !cast.application().areAllKeeping()) {
            stage.findings().count(mayBeOld ? "rollouts with old instances" : "rollouts after opting in");
            deploy(List.of(), hosts(), mayBeOld ? hosts() : NodeSet.EMPTY);
        }
        for (int number = 0; number < DEPLOYS; number++) {
            final boolean isRollback = releases.size() > 1 && stage.isDrawn(2);
            final List<Feature> release = isRollback ? stage.anyOf(releases) : nextRelease();
            final boolean isAborted = stage.isDrawn(4);
            stage.findings().count(isRollback ? "rollbacks" : "releases");
            deploy(
                    release,
                    isAborted ? stage.someOf(hosts(), 1 + stage.random().nextInt(hosts().size() - 1)) : hosts(),
                    mayBeOld ? stage.someOf(hosts(), stage.random().nextInt(hosts().size() + 1)) : NodeSet.EMPTY);
            if (old.isEmpty() && !stage.isDrawn(4)) {
                destroyOne();
            }
        }
        deploy(features.stream().filter(feature -> !destroyed.contains(feature)).toList(), hosts(), NodeSet.EMPTY);
        audit();
    }

    private NodeSet hosts() {
        return stage.hosts().nodes().minus(stage.setup().keepers());
    }

    private List<Feature> nextRelease() {
        final List<Feature> release = new ArrayList<>(releases.get(releases.size() - 1));
        if (!release.isEmpty() && stage.isDrawn(2)) {
            release.remove(stage.anyOf(release));
        }
        for (int added = 1 + stage.random().nextInt(2); added > 0 && features.size() < FEATURES_MAX; added--) {
            features.add(new Feature(
                    stage.anyOf(Stream.of(Feature.Kind.values())
                            .filter(this::isPossible)
                            .toList()),
                    features.size(),
                    stage.setup().prefix()));
            release.add(features.get(features.size() - 1));
        }
        releases.add(release);
        return release;
    }

    /** A daemon runs no state machine, and old instances lose a map in memory when a release drops it. */
    private boolean isPossible(final Feature.Kind kind) {
        return switch (kind) {
            case MACHINE -> hosts().equals(stage.hosts().nodes());
            case MAP_IN_MEMORY -> !mayBeOld;
            default -> true;
        };
    }

    private void deploy(final List<Feature> release, final NodeSet hosts, final NodeSet asOld) {
        stage.findings()
                .tell("deploy of " + release + " with accounts of class " + accounts.drawEdition() + " to " + hosts
                        + (asOld.isEmpty() ? "" : ", old on " + asOld));
        destroyed.removeAll(release);
        for (NodeSet left = hosts; !left.isEmpty(); ) {
            final NodeId host = stage.anyOf(left);
            left = left.minus(host);
            replace(host, release, asOld.contains(host));
            for (final Duration end = stage.now().plus(stage.upTo(CALM_MAX));
                    stage.now().compareTo(end) < 0;
                    stage.runFor(STEP)) {
                step();
            }
        }
    }

    private void replace(final NodeId host, final List<Feature> release, final boolean asOld) {
        final boolean isKilled = stage.isDrawn(6);
        stage.findings().tell("node " + host + (isKilled ? " is killed" : " stops"));
        installed.put(host, release);
        accounts.install(host);
        // Until its successor runs, the old process counts too.
        old = asOld ? old.plus(host) : old;
        cast.application().setKeeping(host, !asOld);
        stage.cluster().act(new Action.Build(host, asOld ? PreviousRelease.LEVEL : Level.CURRENT));
        final TotemicNode former = stage.totemic(host);
        if (isKilled) {
            stage.cluster().kill(host.value());
        } else {
            stage.cluster().leave(host.value());
        }
        await(
                "Stop",
                TimeLimits.STOP,
                () -> Optional.of("node " + host + " still runs")
                        .filter(any -> stage.hosts().runs(former)));
        stage.cluster().start(host.value());
        await("Deploy", TimeLimits.CALLS, () -> unreadinessOf(host));
        old = asOld ? old : old.minus(host);
        if (old.isEmpty() && cast.application().areAllKeeping()) {
            await(
                    "Service",
                    TimeLimits.CALLS,
                    () -> userOn(host)
                            .orElseThrow()
                            .unserved()
                            .map(feature -> "node " + host + " cannot use " + feature));
        }
    }

    private Optional<FeatureUser> userOn(final NodeId host) {
        return users.keySet().stream()
                .filter(instance -> instance.totemic().self().equals(host))
                .findFirst()
                .map(users::get);
    }

    /** What the readiness probe of the manual says. */
    private Optional<String> unreadinessOf(final NodeId host) {
        if (userOn(host).isEmpty() && !stage.setup().keepers().contains(host)) {
            return Optional.of("node " + host + " has not started");
        }
        return stage.totemic(host).replicas().status().stream()
                .filter(status -> !status.isServing())
                .map(status -> "node " + host + " is not ready: " + status.group() + ": " + status.reason())
                .findFirst();
    }

    private void await(final String check, final Duration limit, final Supplier<Optional<String>> missing) {
        stage.await(check, limit, () -> {
            step();
            return missing.get();
        });
    }

    private void step() {
        users.keySet().removeIf(instance -> !instance.isAlive());
        for (final NodeInstance instance : cast.application().nodes()) {
            users.computeIfAbsent(
                    instance,
                    fresh -> new FeatureUser(
                            stage, fresh, installed.getOrDefault(fresh.totemic().self(), List.of())));
        }
        users.values().forEach(FeatureUser::step);
        accounts.step(cast.application().nodes());
        if (stage.isDrawn(STEPS_PER_BACKUP)) {
            final NodeId source =
                    stage.anyOf(stage.hosts().nodes().and(stage.cluster().up()));
            final TotemicNode node = stage.totemic(source);
            if (!NodeServices.of(node).users().isLeaving()
                    && unreadinessOf(source).isEmpty()) {
                backUp(node);
            }
        }
    }

    /** Beside old instances a backup may fail, but none that succeeds may lack anything. */
    private void backUp(final TotemicNode node) {
        final Map<Feature, Integer> confirmations = new LinkedHashMap<>();
        features.forEach(feature -> confirmations.put(feature, feature.confirmations()));
        final Duration lastAttempt = stage.now().plus(Backups.REPEATED_FOR);
        while (true) {
            try (BackupAttempt attempt = new BackupAttempt(NodeServices.of(node).resources())) {
                final Future<?> answered = attempt.whenAnswered();
                stage.await(
                        "Backup",
                        TimeLimits.CALLS,
                        () -> Optional.of("node " + node.self() + " does not answer")
                                .filter(any -> !answered.isDone()));
                final BackupAttempt.Outcome outcome = attempt.conclude();
                if (outcome.lacking().isEmpty()) {
                    stage.findings().count("backups");
                    confirmations.forEach((feature, count) -> checkBackup(outcome, feature, count));
                    return;
                }
                if (stage.now().compareTo(lastAttempt) >= 0) {
                    stage.findings()
                            .check(
                                    !old.isEmpty() || needsOtherNode(outcome),
                                    () -> "Backup: node " + node.self() + " lacks " + outcome.lacking());
                    stage.findings().count("backups refused");
                    return;
                }
            }
            stage.runFor(STEP);
        }
    }

    /** A state machine that most nodes run is in the backups of those nodes. */
    private boolean needsOtherNode(final BackupAttempt.Outcome outcome) {
        return outcome.lacking().stream().noneMatch(sentence -> sentence.contains("totemic."));
    }

    private void checkBackup(final BackupAttempt.Outcome outcome, final Feature feature, final int confirmations) {
        final Optional<ReplicaCommand.Exported> saved = outcome.states().stream()
                .filter(state -> StateLabel.decode(state.label()).group().equals(feature.group()))
                .findFirst();
        saved.ifPresent(state -> check(feature.mistakeIn(state.state(), confirmations)));
        stage.findings()
                .check(
                        saved.isPresent() || confirmations == 0 || !feature.isKeptOnDisk(),
                        () -> "Loss: a backup that counts as whole lacks " + feature);
        stage.findings()
                .check(
                        saved.isEmpty() || (!destroyed.contains(feature) && feature.kind != Feature.Kind.MAP_IN_MEMORY),
                        () -> "Return: a backup has " + feature);
    }

    private void check(final Optional<String> mistake) {
        stage.findings().check(mistake.isEmpty(), mistake::orElseThrow);
    }

    /** One call on one node removes a state that no instance uses any more. */
    private void destroyOne() {
        final List<Feature> unused = features.stream()
                .filter(feature -> feature.kind != Feature.Kind.MACHINE && !destroyed.contains(feature))
                .filter(feature -> installed.values().stream().noneMatch(release -> release.contains(feature)))
                .toList();
        if (!unused.isEmpty()) {
            final Feature feature = stage.anyOf(unused);
            final NodeId node = stage.anyOf(hosts());
            stage.findings().tell("node " + node + " destroys " + feature);
            stage.findings().count("states destroyed");
            stage.resultOf(feature.open(stage.totemic(node)).destroy().get());
            feature.onDestroyed();
            destroyed.add(feature);
        }
    }

    private void audit() {
        cast.operator().awaitReady();
        accounts.audit();
        final TotemicNode node = stage.totemic(stage.anyOf(hosts()));
        for (final Feature feature : features) {
            if (destroyed.contains(feature)) {
                stage.findings()
                        .check(
                                !stage.resultOf(node.groups()).containsKey(feature.group()),
                                () -> "Return: " + feature + " was destroyed, and is open again");
                continue;
            }
            final int confirmations = feature.confirmations();
            final ReplicaCommand.Exported exported = cast.operator()
                    .repeat(
                            () -> NodeServices.of(node)
                                    .registry()
                                    .export(feature.group())
                                    .handle((state, failure) -> Optional.ofNullable(state)),
                            Optional::isEmpty)
                    .orElseThrow();
            try (FrozenState state = exported.state()) {
                check(feature.mistakeIn(state, confirmations));
            }
        }
    }
}
