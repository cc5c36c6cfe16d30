/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.totemic.benchmarks.clients.JetcdClient;
import io.totemic.benchmarks.harness.Site;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Histograms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.slf4j.LoggerFactory;

/** A child of {@code bench compare-transfers}: the callers of one embedded node, or the clients of all servers. */
public final class Teller {
    private final List<String> servers;

    /** By node. The callers of the other nodes run in other processes. */
    private final Map<Integer, Bank> banks = new LinkedHashMap<>();

    private int leader;

    private Teller(final List<String> servers) {
        this.servers = servers;
    }

    /** The arguments are the product, the node and the UDP port if it is embedded, and all servers. */
    public static void main(final String[] arguments) {
        // By default Logback would print each frame of gRPC.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        try {
            final Teller teller = new Teller(List.of(arguments).subList(3, arguments.length));
            teller.connect(
                    Product.valueOf(arguments[0]), Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
            Child.report("READY");
            Child.obey(teller::execute);
        } catch (final Exception | LinkageError failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private void connect(final Product product, final int own, final int port) throws Exception {
        for (final int node : product.isEmbedded() ? List.of(own) : Cluster.nodes(servers.size())) {
            final Site site = new Site(node, servers, Path.of("").toAbsolutePath());
            banks.put(
                    node,
                    switch (product) {
                        case NODE ->
                            new TotemicBank(site.totemic("transfers").port(port).start(), node);
                        case CLIENT -> new TotemicBank(Credentials.connect(List.of(site.address())), node);
                        case ZOOKEEPER -> new ZooKeeperBank(site);
                        case ETCD -> new EtcdBank(site.address());
                    });
        }
    }

    private void execute(final String[] words) throws Exception {
        final Bank any = banks.values().iterator().next();
        switch (words[0]) {
            case "OPEN" -> {
                any.open();
                Child.report("OPENED");
            }
            case "LEADER" -> {
                leader = servers.indexOf(JetcdClient.leaderOf(servers)) + 1;
                Child.report("LEADER " + leader);
            }
            case "RUN" -> run(Row.valueOf(words[1]), Tactic.valueOf(words[2]), Long.parseLong(words[3]));
            case "JOBS" ->
                Child.report("JOBS "
                        + ofTotemic().stream()
                                .mapToLong(TotemicBank::handledJobs)
                                .sum());
            case "AUDIT" -> {
                final Totals totals = Totals.of(any.balances());
                Child.report("TOTALS " + totals.sum() + " " + totals.weighted());
            }
            default -> throw Child.unknown(words);
        }
    }

    private List<TotemicBank> ofTotemic() {
        return banks.values().stream()
                .filter(TotemicBank.class::isInstance)
                .map(TotemicBank.class::cast)
                .toList();
    }

    private void run(final Row row, final Tactic tactic, final long durationNs) throws InterruptedException {
        final long endNs = System.nanoTime() + durationNs;
        final List<Caller> callers = IntStream.range(0, row.callers)
                // As in the everyday calls, a single caller is on node 2.
                .map(caller -> tactic.isAtLeader ? leader : (caller + 1) % servers.size() + 1)
                .filter(banks::containsKey)
                .mapToObj(node -> new Caller(banks.get(node), row, tactic, endNs))
                .toList();
        for (final Thread thread : callers.stream()
                .map(Thread.ofPlatform().name("caller-", 0)::start)
                .toList()) {
            thread.join();
        }
        final Histogram delays = Histograms.create();
        for (final TotemicBank bank : ofTotemic()) {
            bank.awaitEvents(delays);
        }
        final Histogram latencies = Histograms.create();
        for (final Caller caller : callers) {
            caller.latenciesNs.forEach(ns -> Histograms.record(latencies, ns));
            Child.report("CALLER " + caller.inTime + " " + caller.failed + " " + caller.weightMoved);
        }
        Child.report("RAN " + Histograms.word(latencies) + " " + Histograms.word(delays));
    }

    /** One thread in one turn. It completes the transfer that is under way at the end. */
    private static final class Caller implements Runnable {
        private final Bank bank;
        private final Row row;
        private final Tactic tactic;
        private final long endNs;
        private final List<Long> latenciesNs = new ArrayList<>();
        private long inTime;
        private long failed;
        private long weightMoved;

        Caller(final Bank bank, final Row row, final Tactic tactic, final long endNs) {
            this.bank = bank;
            this.row = row;
            this.tactic = tactic;
            this.endNs = endNs;
        }

        @Override
        public void run() {
            while (System.nanoTime() - endNs < 0) {
                try {
                    transfer();
                } catch (final Exception failure) {
                    failure.printStackTrace();
                    failed++;
                }
            }
        }

        private void transfer() throws Exception {
            final int from = ThreadLocalRandom.current().nextInt(row.accounts);
            final int to = (from + ThreadLocalRandom.current().nextInt(1, row.accounts)) % row.accounts;
            final long beganNs = System.nanoTime();
            if (row.hasMessages) {
                ((TotemicBank) bank).transferWithMessages(from, to);
            } else {
                bank.transfer(from, to, tactic);
            }
            final long doneNs = System.nanoTime();
            latenciesNs.add(doneNs - beganNs);
            inTime += doneNs - endNs < 0 ? 1 : 0;
            weightMoved += to - from;
        }
    }
}
