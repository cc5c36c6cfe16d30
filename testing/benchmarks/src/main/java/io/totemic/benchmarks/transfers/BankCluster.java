/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import io.totemic.async.Deadline;
import io.totemic.benchmarks.clients.EtcdServers;
import io.totemic.benchmarks.harness.Site;
import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Side;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.clients.KeeperRing;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Three servers of one system on the loopback interface, and the processes with their callers. */
final class BankCluster implements Entrant {
    private static final int NODES = 3;
    private static final int PORTS_APART = 20;
    private static final long LIMIT_S = 120;
    private static final long JOBS_POLL_MS = 5;

    private final Product product;
    private final RingOptions options;
    private final String etcd;
    private final List<NodeProcess> tellers = new ArrayList<>();
    private Cluster cluster;
    private Totals totals = Totals.OPENING;
    private long turns;
    private long wrongAudits;
    private long failed;
    private long jobs;

    BankCluster(final Product product, final RingOptions options, final String etcd) {
        this.product = product;
        this.options = options;
        this.etcd = etcd;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        cluster = switch (product) {
            case NODE, ZOOKEEPER -> new EmbeddedServers();
            case CLIENT -> new KeeperRing(options);
            case ETCD -> new EtcdServers(etcd, etcdPort(), options.isKept());
        };
        if (product.isEmbedded()) {
            Site.createKey(cluster.directory());
            Cluster.nodes(NODES).forEach(node -> tellers.add(cluster.startNode(node)));
        } else {
            Credentials.create(cluster.directory());
            Cluster.nodes(NODES).forEach(cluster::startNode);
            if (product == Product.CLIENT) {
                cluster.awaitRing();
            }
            final List<String> java = Commands.java("-Xms1g", "-Xmx1g", "-Xmn256m");
            tellers.add(new NodeProcess(NODES + 1, teller(java, 0), cluster.directory()));
        }
        for (final NodeProcess teller : tellers) {
            teller.await("READY", 0, LIMIT_S);
        }
        findLeader();
        tellers.getFirst().ask("OPEN", "OPENED");
    }

    /** The keepers have the ports before it. */
    private int etcdPort() {
        return options.httpPort(1) + 2 * NODES;
    }

    private List<String> teller(final List<String> java, final int node) {
        final List<String> command = new ArrayList<>(List.of(Commands.OWN_SCHEDULING_GROUP));
        command.addAll(java);
        command.addAll(List.of(Teller.class.getName(), product.name(), "" + node, "" + (options.port() + PORTS_APART)));
        command.addAll(
                switch (product) {
                    case NODE, ZOOKEEPER ->
                        Cluster.nodes(NODES).stream()
                                .map(Hosts.LOOPBACK::address)
                                .toList();
                    case CLIENT -> KeeperRing.servers(options);
                    case ETCD -> EtcdServers.servers(etcdPort());
                });
        return command;
    }

    private void findLeader() throws InterruptedException {
        if (product == Product.ETCD) {
            tellers.getFirst().ask("LEADER", "LEADER");
        }
    }

    Product product() {
        return product;
    }

    List<Long> pids() {
        return Stream.concat(cluster.processes().stream(), tellers.stream())
                .map(NodeProcess::pid)
                .distinct()
                .toList();
    }

    /** One for each tactic. */
    List<Side<Turn>> sides(final Row row) throws InterruptedException {
        findLeader();
        return product.tactics(row).stream()
                .map(tactic ->
                        new Side<Turn>(product.title + tactic.suffix, pids(), seconds -> take(row, tactic, seconds)))
                .toList();
    }

    private Turn take(final Row row, final Tactic tactic, final double seconds) throws InterruptedException {
        final long beganNs = System.nanoTime();
        for (final NodeProcess teller : tellers) {
            teller.forget();
            teller.send("RUN " + row + " " + tactic + " " + (long) (seconds * 1e9));
        }
        final List<Long> byCaller = new ArrayList<>();
        final Histogram latencies = Histograms.create();
        final Histogram eventDelays = Histograms.create();
        for (final NodeProcess teller : tellers) {
            final NodeProcess.Line ran = teller.await("RAN", 0, LIMIT_S);
            Histograms.add(latencies, ran.text(0));
            Histograms.add(eventDelays, ran.text(1));
            for (final NodeProcess.Line caller : teller.reported("CALLER")) {
                byCaller.add(caller.number(0));
                failed += caller.number(1);
                totals = totals.after(caller.number(2));
            }
        }
        if (row.hasMessages) {
            jobs += latencies.getTotalCount();
            awaitJobs();
        }
        final double settledS = (System.nanoTime() - beganNs) / 1e9;
        audit();
        return new Turn(byCaller, seconds, latencies, eventDelays, settledS);
    }

    private void awaitJobs() throws InterruptedException {
        final Deadline limit = Deadline.after(Duration.ofSeconds(LIMIT_S));
        while (handledJobs() < jobs) {
            ScenarioFailure.unless(!limit.isOver(), product.title + ": the job of a confirmed transfer is missing");
            TimeUnit.MILLISECONDS.sleep(JOBS_POLL_MS);
        }
    }

    private long handledJobs() throws InterruptedException {
        long handled = 0;
        for (final NodeProcess teller : tellers) {
            handled += teller.ask("JOBS", "JOBS").number(0);
        }
        return handled;
    }

    private void audit() throws InterruptedException {
        final NodeProcess.Line line = tellers.getLast().ask("AUDIT", "TOTALS");
        final Totals found = new Totals(line.number(0), line.number(1));
        turns++;
        wrongAudits += found.equals(totals) ? 0 : 1;
        totals = found;
    }

    /** Claims that no transfer has failed, and that each was made once and as a whole. */
    void check(final Report report) throws InterruptedException {
        report.claim(failed == 0, "%s: %d transfers have failed", product.title, failed);
        report.claim(
                wrongAudits == 0,
                "%s: after %d of %d turns the sum was unchanged, and the balances matched the confirmed transfers",
                product.title,
                turns - wrongAudits,
                turns);
        if (jobs > 0) {
            final long handled = handledJobs();
            report.claim(handled == jobs, "%s: %,d transfers have caused %,d jobs", product.title, jobs, handled);
        }
    }

    @Override
    public void stop() {
        if (!product.isEmbedded()) {
            tellers.forEach(NodeProcess::beginToKill);
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Each server is in the JVM of a teller. */
    private final class EmbeddedServers extends Cluster {
        EmbeddedServers() {
            super(options.isKept(), LIMIT_S);
        }

        @Override
        public NodeProcess startNode(final int node) {
            final List<String> java = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
            java.addAll(Site.JVM_FLAGS);
            java.addAll(List.of("-cp", System.getProperty("java.class.path")));
            return start(node, teller(java, node));
        }
    }
}
