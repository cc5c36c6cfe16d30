/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.DrivenRun;
import io.totemic.simulation.user.Aim;
import io.totemic.simulation.user.Owner;
import io.totemic.simulation.user.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Watches what the user's code does, and chooses where a fault falls. It chooses a site first and a node second, so
 * that a busy loop gets no more faults than a statement that runs once a second.
 */
final class Targets implements Aim.Observer {

    /**
     * Where a fault is to fall.
     *
     * @param end the fault follows the step that passes this site; null if no code has been seen on the node
     * @param skips how often that site is let pass before
     * @param stallsAtEnd whether the code stalls at that site, a call; otherwise it goes on until it waits
     * @param stalls calls after which other code of the node stalls until the fault
     * @param isInFlight whether the node's code first does all that it can without an answer from the ring
     */
    record Target(NodeId node, Site end, int skips, boolean stallsAtEnd, List<Site> stalls, boolean isInFlight) {}

    /** What a fault does to the code of its node. */
    enum Effect {
        PAUSES,
        ENDS,
        /** The code goes on at once, so it is no use to let it stall. */
        DISTURBS
    }

    /** Calls whose answer may be out of date when the code acts on it. */
    private static final Pattern CHECK =
            Pattern.compile("(is|get|has|contains|try|await|check|lock|acquire|token|leader|read|executeQuery).*");

    /** Calls whose effect a fault can still undo when they return a future. */
    private static final Pattern WRITE =
            Pattern.compile("(put|remove|replace|update|compareAnd|transact|publish|send|submit|apply)\\w*");

    /** So many faults fall while a write is on its way, for code that acts as if that write had been made. */
    private static final int IN_FLIGHT_ONE_IN = 4;

    private static final long SOON_NS = 1_000_000_000L;

    /** Visits of a site that follow each other within this time belong to one piece of work. */
    private static final long BURST_NS = 50_000_000L;

    private static final int SKIPS_MAX = 8;
    private static final int STALLS_MAX = 6;
    private static final int SITES_MAX = 1_000;
    private static final long SLICE_NS = 100_000_000L;
    private static final int RETURNS_PER_SLICE = 200;

    /** Multiples of these fill the interval from 0 to 1 evenly, so consecutive seeds and faults hit different sites. */
    private static final double PER_SEED = 0.618_033_988_749_895;

    private static final double PER_FAULT = 0.414_213_562_373_095;

    /** When one process has passed one site. */
    private static final class Visits {
        private long lastNs = -1;
        private long burstBeganNs;
        private long gapNs;
        private long earlierGapNs;
        private int inThisBurst;
        private int inLastBurst;

        void add(final long nowNs) {
            if (lastNs < 0 || nowNs - lastNs > BURST_NS) {
                earlierGapNs = gapNs;
                gapNs = lastNs < 0 ? 0 : nowNs - lastNs;
                burstBeganNs = nowNs;
                inLastBurst = inThisBurst;
                inThisBurst = 0;
            }
            inThisBurst++;
            lastNs = nowNs;
        }

        /** Whether the site has been passed lately, or its period says that it is about to be. */
        boolean isExpected(final long nowNs) {
            // One long gap may have been an outage.
            final long periodNs = earlierGapNs == 0 ? gapNs : Math.min(gapNs, earlierGapNs);
            if (periodNs < SOON_NS || lastNs - burstBeganNs > 2 * BURST_NS) {
                return nowNs - lastNs < SOON_NS;
            }
            final long dueInNs = lastNs + periodNs - nowNs;
            return dueInNs >= 0 && dueInNs < FaultScript.AIM_WITHIN.toNanos();
        }
    }

    private final DrivenRun run;
    private final SplittableRandom random;
    private final Map<Site, Map<Owner, Visits>> visits = new HashMap<>();
    private final Map<Effect, Double> shares = new EnumMap<>(Effect.class);
    private long slice;
    private int returns;

    Targets(final DrivenRun run, final long seed, final SplittableRandom random) {
        this.run = run;
        this.random = random;
        for (final Effect effect : Effect.values()) {
            shares.put(effect, Math.floorMod(seed, 1 << 20) * PER_SEED);
        }
    }

    @Override
    public boolean wantsCall() {
        if (slice != run.nowNs() / SLICE_NS) {
            slice = run.nowNs() / SLICE_NS;
            returns = 0;
        }
        return ++returns <= RETURNS_PER_SLICE;
    }

    @Override
    public void passed(final Owner process, final Site site) {
        if (process.node() > 0 && (visits.size() < SITES_MAX || visits.containsKey(site))) {
            visits.computeIfAbsent(site, _ -> new HashMap<>())
                    .computeIfAbsent(process, _ -> new Visits())
                    .add(run.nowNs());
        }
    }

    /** A target on one of these nodes. */
    Target choose(final NodeSet nodes, final Effect effect) {
        final Map<Site, List<NodeId>> active = activeOn(nodes);
        final ToDoubleFunction<NodeId> importance =
                node -> 1 + (run.isHolder(node) ? 6 : 0) + (active.containsValue(List.of(node)) ? 3 : 0);
        if (active.isEmpty()) {
            return new Target(pick(nodes.asList(), importance, random.nextDouble()), null, 0, false, List.of(), false);
        }
        final List<Site> writes =
                active.keySet().stream().filter(Targets::isWrite).toList();
        if (!writes.isEmpty() && random.nextInt(IN_FLIGHT_ONE_IN) == 0) {
            final Site write = pick(writes, site -> active.get(site).size() == 1 ? 4 : 1, random.nextDouble());
            return new Target(
                    pick(active.get(write), importance, random.nextDouble()), write, 0, false, List.of(), true);
        }
        final Site end = pick(
                List.copyOf(active.keySet()),
                site -> weightOf(site, effect) * (active.get(site).size() == 1 ? 2 : 1),
                shares.merge(effect, PER_FAULT, Double::sum) % 1);
        final NodeId node = pick(active.get(end), importance, random.nextDouble());
        final int burst = end.isCall() ? 1 : visits.get(end).get(run.processOf(node)).inLastBurst;
        active.entrySet().removeIf(site -> !site.getValue().contains(node));
        final List<Site> stalls = effect == Effect.DISTURBS ? List.of() : stalls(active.keySet(), end, effect);
        return new Target(
                node,
                end,
                random.nextInt(Math.clamp(burst, 1, SKIPS_MAX)),
                // Where there is other code, this call is among the stalls of other faults.
                end.isCall() && random.nextInt(stalls.isEmpty() ? 2 : 4) == 0,
                stalls,
                false);
    }

    private static boolean isWrite(final Site site) {
        return site.isCall() && WRITE.matcher(site.name()).matches();
    }

    /** The sites that are expected soon, each with its nodes, in an order that is the same in each run. */
    private Map<Site, List<NodeId>> activeOn(final NodeSet nodes) {
        visits.values().forEach(each -> each.keySet().removeIf(process -> process.phase() != Owner.Phase.RUNNING));
        visits.values().removeIf(Map::isEmpty);
        final Map<Site, List<NodeId>> active =
                new TreeMap<>(Comparator.comparing(Site::step).thenComparing(Site::call));
        visits.forEach((site, byProcess) -> active.put(
                site,
                nodes.asList().stream()
                        .filter(run::isUp)
                        .filter(node -> byProcess.containsKey(run.processOf(node))
                                && byProcess.get(run.processOf(node)).isExpected(run.nowNs()))
                        .toList()));
        active.values().removeIf(List::isEmpty);
        return active;
    }

    /** One call for most of the other threads and actors, since each can stall only once. */
    private List<Site> stalls(final Collection<Site> sites, final Site end, final Effect effect) {
        final Map<String, List<Site>> byStep = sites.stream()
                .filter(site -> site.isCall() && !site.step().equals(end.step()))
                .collect(Collectors.groupingBy(Site::step, TreeMap::new, Collectors.toList()));
        final List<Site> stalls = new ArrayList<>();
        byStep.values().forEach(calls -> {
            if (random.nextInt(4) > 0) {
                stalls.add(pick(calls, call -> weightOf(call, effect), random.nextDouble()));
            }
        });
        Collections.shuffle(stalls, random);
        return stalls.subList(0, Math.min(stalls.size(), STALLS_MAX));
    }

    /** After a pause the code goes on, and acts on what it has learnt before. */
    private static double weightOf(final Site site, final Effect effect) {
        if (!site.isCall()) {
            return 1;
        }
        return effect == Effect.PAUSES && CHECK.matcher(site.name()).matches() ? 9 : 3;
    }

    private static <T> T pick(final List<T> choices, final ToDoubleFunction<T> weight, final double share) {
        double left = share * choices.stream().mapToDouble(weight).sum();
        for (final T choice : choices) {
            left -= weight.applyAsDouble(choice);
            if (left < 0) {
                return choice;
            }
        }
        return choices.getLast();
    }
}
