/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** The map uses up a small budget. Locks, offices and roles must go on, and removing entries must make room. */
final class FullBudget implements Episode {
    /** Begins the keys that only take room. */
    static final String KEY = "ballast ";

    private static final int LARGE_BYTES = 64 * 1024;
    private static final int SMALL_BYTES = 256;

    /** At 1.5 kB each, these are more than the sixteenth of the budget that locks may always use. */
    private static final int LOCKS = 120;

    @Override
    public boolean isPossible(final Stage stage) {
        return stage.setup().hasSmallBudget();
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final List<Instance> instances = cast.application().instances();
        final SharedMap<String, String> map = stage.anyOf(instances).map(Records.MAP);
        final List<String> keys = new ArrayList<>();
        long bytes = 0;
        for (int size = LARGE_BYTES; size >= SMALL_BYTES; ) {
            final String key = KEY + keys.size();
            keys.add(key);
            final boolean isWritten =
                    stage.resultOf(map.put(key, "x".repeat(size)).handle((revision, failure) -> failure == null));
            bytes += isWritten ? size : 0;
            size = isWritten ? size : size / 4;
            stage.findings().check(bytes <= Setup.SMALL_BUDGET_BYTES, () -> "Budget: one map has outgrown the budget");
        }
        stage.findings().tell("the map has " + bytes + " bytes of ballast");
        final List<Workload> workloads = cast.application().workloadsOf(instances).stream()
                .filter(workload -> !workload.needsRoom())
                .toList();
        final Duration standstill = stage.limits().standstill(0, Duration.ZERO);
        new Progress(stage, workloads).watch(Duration.ofSeconds(1), standstill, () -> {});
        if (!cast.application().nodes().isEmpty() && stage.isDrawn(2)) {
            floodWithLocks(cast);
        }
        cast.operator()
                .repeat(
                        () -> map.write(keys.stream()
                                        .map(Write::<String, String>remove)
                                        .toList())
                                .handle((revision, failure) -> Optional.ofNullable(failure)),
                        Optional::isPresent);
    }

    /** Locks have a reserve in a full cluster. Roles that are refused beyond it must begin when there is room again. */
    private static void floodWithLocks(final Cast cast) {
        final Stage stage = cast.stage();
        final List<NodeInstance> nodes = cast.application().nodes();
        final Instance greedy = stage.anyOf(nodes);
        final List<CompletionStage<Optional<Grant>>> requests = IntStream.range(0, LOCKS)
                .mapToObj(number -> greedy.acquire(KEY + number, Duration.ZERO))
                .toList();
        final List<Grant> grants =
                requests.stream().map(stage::resultOf).flatMap(Optional::stream).toList();
        stage.findings().tell(greedy + " holds " + grants.size() + " of " + LOCKS + " locks");
        final List<RoleGuard> roles =
                nodes.stream().map(node -> new RoleGuard(node, "the late role")).toList();
        stage.runFor(stage.limits().takeover());
        grants.forEach(grant -> grant.release().run());
        stage.await(
                "Service",
                TimeLimits.CALLS,
                () -> roles.stream().anyMatch(role -> role.token().isPresent())
                        ? Optional.empty()
                        : Optional.of("a role stays vacant although its lock has room"));
        roles.forEach(RoleGuard::close);
    }
}
