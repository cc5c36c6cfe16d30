/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.protocol.ClusterId;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.outages.ContestedLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Three applications of the previous release write to a durable map and take turns at a lock. They are upgraded one by
 * one, and then taken back.
 */
@Command(
        name = "upgrade-state",
        description = "Upgrades applications with a durable map and locks node by node under load, and goes back.")
public final class StateUpgradeScenario extends Scenario {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final long END_LIMIT_S = 60;
    private static final int CALLS_OF_A_STEP = 20;
    private static final Pattern LINK_STATE = Pattern.compile("(Link \\d to node \\d) \\S+ is (up|down)");

    @Mixin
    private RingOptions options;

    @Option(names = "--from", required = true, paramLabel = "COMMIT", description = "The previous release.")
    private String commit;

    @Option(
            names = "--builds",
            description = "Where the other build is made and kept; by default in a temporary directory.")
    private Path builds;

    @Option(
            names = "--cuts",
            description = "In each step, cut off the holder of a lock: one of each build. Needs root and ip.")
    private boolean hasCuts;

    @Option(names = "--silence", paramLabel = "MS", description = "Set totemic.silence.")
    private int silenceMs;

    @Option(names = "--two-links", description = "Join the nodes by two links. With --cuts, cut each in turn.")
    private boolean hasTwoLinks;

    @Option(
            names = "--clients",
            description = "Add a Java and a Python client of each build, with a queue and a topic.")
    private boolean hasClients;

    private MailClients clients;

    @Override
    protected String title() {
        return "Upgrade of a durable map and locks from " + commit;
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(!hasCuts || !hasClients, "--clients works only on loopback, so leave out --cuts");
        if (hasCuts) {
            Namespaces.requirePossible();
        }
        try (Hosts hosts = hosts();
                Site site = new Site(hosts, report(), options);
                MailClients mails = new MailClients(site.directory())) {
            clients = mails;
            final Path home = Build.homeOf(
                    commit,
                    builds == null
                            ? site.directory()
                            : Files.createDirectories(builds).toAbsolutePath());
            final UnaryOperator<List<String>> current = UnaryOperator.identity();
            final UnaryOperator<List<String>> other = command -> Commands.withClassesOf(home, command);
            if (silenceMs > 0) {
                site.setSilence(silenceMs);
            }
            site.configure("shop", 1, 1, 1);
            for (final int node : NODES) {
                site.startApplication(node, other);
            }
            for (final int node : NODES) {
                load(site, node);
            }
            if (hasClients) {
                final List<String> servers = NODES.stream()
                        .map(node -> "http://127.0.0.1:" + options.httpPort(node))
                        .toList();
                clients.start(home, servers);
            }
            awaitWork(site);
            // A node goes back in the middle of an upgrade, and all do so after it.
            replace(site, 1, current);
            replace(site, 1, other);
            checkLinks(hosts, site);
            cutHolders(hosts, site, 0);
            for (final int node : NODES) {
                replace(site, node, current);
                // The new release also opens a queue, a topic and roles, which must not hold up the deployment.
                site.await(site.call(node, "NEW"), "ready true, active true");
                checkLinks(hosts, site);
                cutHolders(hosts, site, node);
            }
            site.expect(site.call(1, "JOB first"), "queued");
            site.await(site.call(2, "NEW"), "heard [first]");
            claimOneIdentity(site);
            restartAll(site, current);
            for (final int node : NODES) {
                // These applications hold only what they open, and each state needs most of them.
                site.call(node, "NEW").ask();
                load(site, node);
            }
            awaitWork(site);
            for (final int node : NODES) {
                replace(site, node, other);
                site.await(site.call(node, "NEW"), "heard [first]");
            }
            claimOneIdentity(site);
            restartAll(site, other);
            if (hasClients) {
                for (final int node : NODES) {
                    serve(site, node);
                }
                clients.awaitWork();
                clients.claimAllSent(site, report());
                claimOneHolder("clients", clients.reported("HELD"));
            }
            claimNothingLost(site);
            claimOneHolder("nodes", reported(site, "HELD"));
        }
    }

    private Hosts hosts() {
        if (!hasCuts) {
            return hasTwoLinks ? Hosts.LOOPBACK_WITH_TWO_LINKS : Hosts.LOOPBACK;
        }
        final Namespaces network = new Namespaces("totemic-upgrade", NODES.size());
        return hasTwoLinks ? network.withNetwork() : network;
    }

    /** Each node has both links to each other node, whatever their builds are, and needs only one of them. */
    private void checkLinks(final Hosts hosts, final Site site) throws InterruptedException {
        if (!hasTwoLinks) {
            return;
        }
        for (int link = 0; link < hosts.links(); link++) {
            for (final int node : NODES) {
                site.await(linksOf(site, node), "4 up");
            }
            if (hosts instanceof Namespaces network) {
                final long formations = site.formations();
                network.setCut(link, 2, Namespaces.Cut.SILENT, true);
                site.await(linksOf(site, 2), "2 up");
                awaitWork(site);
                network.setCut(link, 2, Namespaces.Cut.SILENT, false);
                report().claim(site.formations() == formations, "the ring stays without link %d of node 2", link);
            }
        }
    }

    /** How many links are up, by the last line that the log has about each. */
    private static Site.Question linksOf(final Site site, final int node) {
        return new Site.Question("links of node " + node, () -> {
            final Map<String, String> states = new HashMap<>();
            LINK_STATE
                    .matcher(site.log(node).ask())
                    .results()
                    .forEach(line -> states.put(line.group(1), line.group(2)));
            return Collections.frequency(states.values(), "up") + " up: " + states;
        });
    }

    /**
     * The first {@code upgraded} nodes have the current build. Cuts once for each pair of builds of holder and heir.
     */
    private void cutHolders(final Hosts hosts, final Site site, final int upgraded) throws InterruptedException {
        if (!(hosts instanceof Namespaces network)) {
            return;
        }
        final Set<String> pairs = new HashSet<>();
        for (final int holder : NODES) {
            final int heir = holder % NODES.size() + 1;
            final String pair = (holder <= upgraded ? "new" : "old") + " to " + (heir <= upgraded ? "new" : "old");
            if (!pairs.add(pair)) {
                continue;
            }
            final ContestedLock lock = ContestedLock.between(site.process(holder), site.process(heir));
            final long cutNs = System.nanoTime();
            setCutOff(network, holder, true);
            final long movedNs = lock.awaitMoveNs();
            setCutOff(network, holder, false);
            report().claim(
                            lock.awaitMarginNs() > 0 && lock.hasTokenGrown(),
                            "%d upgraded, %s build: the lock moved after %.1f s, %.1f s after it was last held",
                            upgraded,
                            pair,
                            (movedNs - cutNs) / 1e9,
                            lock.awaitMarginNs() / 1e9);
            awaitWork(site);
        }
    }

    private static void setCutOff(final Namespaces network, final int node, final boolean isCut) {
        for (int link = 0; link < network.links(); link++) {
            network.setCut(link, node, Namespaces.Cut.SILENT, isCut);
        }
    }

    private void replace(final Site site, final int node, final UnaryOperator<List<String>> build)
            throws InterruptedException {
        site.stop(node, END_LIMIT_S);
        site.startApplication(node, build);
        load(site, node);
        awaitWork(site);
        report().claim(!site.log(node).ask().contains("damaged"), "node %d has found its files whole, and works", node);
    }

    private static void restartAll(final Site site, final UnaryOperator<List<String>> build)
            throws InterruptedException {
        site.killAll();
        NODES.forEach(node -> site.startApplication(node, build));
    }

    private void load(final Site site, final int node) throws InterruptedException {
        if (hasClients) {
            serve(site, node);
        }
        site.process(node).send("LOAD");
    }

    private void serve(final Site site, final int node) throws InterruptedException {
        site.process(node).ask("SERVE " + options.httpPort(node), "SAID");
    }

    private void awaitWork(final Site site) throws InterruptedException {
        clients.awaitWork();
        for (final NodeProcess process : site.processes()) {
            process.await("WRITTEN", process.count("WRITTEN") + CALLS_OF_A_STEP);
            process.await("HELD", process.count("HELD") + CALLS_OF_A_STEP);
        }
    }

    private void claimOneIdentity(final Site site) {
        final List<ClusterId> identities =
                NODES.stream().map(site::identityOf).distinct().toList();
        report().claim(identities.size() == 1 && identities.get(0).isKnown(), "one identity: %s", identities);
    }

    private static Stream<NodeProcess.Line> reported(final Site site, final String word) {
        return site.lives().stream().flatMap(process -> process.reported(word).stream());
    }

    private void claimNothingLost(final Site site) throws InterruptedException {
        final List<NodeProcess.Line> writes = Stream.concat(reported(site, "WRITTEN"), clients.reported("WRITTEN"))
                .toList();
        for (final int node : NODES) {
            site.await(site.call(node, "KEYS"), "keys [");
            final Set<String> keys =
                    Set.copyOf(List.of(site.call(node, "KEYS").ask().split("[\\[\\] ]", -1)));
            final long lost =
                    writes.stream().filter(line -> !keys.contains(line.text(0))).count();
            report().claim(lost == 0, "node %d misses %d of %d confirmed writes", node, lost, writes.size());
        }
    }

    private void claimOneHolder(final String holders, final Stream<NodeProcess.Line> reports) {
        final List<NodeProcess.Line> grants =
                reports.sorted(Comparator.comparingLong(line -> line.number(0))).toList();
        final long wrong = IntStream.range(1, grants.size())
                .filter(i -> grants.get(i).number(0) < grants.get(i - 1).number(1)
                        || tokenOf(grants.get(i)).compareTo(tokenOf(grants.get(i - 1))) <= 0)
                .count();
        report().claim(
                        wrong == 0,
                        "%d of %d grants to %s overlap the one before, or have no greater token",
                        wrong,
                        grants.size(),
                        holders);
    }

    private static Place tokenOf(final NodeProcess.Line grant) {
        return new Place(grant.number(2), grant.number(3));
    }
}
