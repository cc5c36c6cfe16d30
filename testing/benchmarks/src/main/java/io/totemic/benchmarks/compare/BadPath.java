/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What can be wrong with the way to one node. Other traffic comes from node 1, and is made by iperf3. */
enum BadPath {
    TCP_20("20 Mbit/s, filled by 16 TCP streams", queue(20), "--parallel 16", 0),
    UDP_20("20 Mbit/s, with 30 Mbit/s of UDP", queue(20), "--udp --bitrate 30M", 0),
    TCP_200("200 Mbit/s, filled by 16 TCP streams", queue(200), "--parallel 16", 0),
    UDP_200("200 Mbit/s, with 300 Mbit/s of UDP", queue(200), "--udp --bitrate 300M", 0),

    /** A token bucket that has room for one waiting packet, because not every kernel has the action police. */
    POLICER("a policer of 20 Mbit/s, with bursts of 16 KB", "tbf rate 20mbit burst 16k limit 1600", "", 0),
    LOSS_5("5 % of the packets lost", "", "", 5),
    LOSS_10("10 % of the packets lost", "", "", 10),
    LOSS_20("20 % of the packets lost", "", "", 20);

    /** The time that iperf3 gets to begin listening. */
    private static final long SETUP_MS = 500;

    private static final int SPARE_S = 60;

    private final String description;
    private final String queue;
    private final String crossTraffic;
    private final int lossPercent;

    BadPath(final String description, final String queue, final String crossTraffic, final int lossPercent) {
        this.description = description;
        this.queue = queue;
        this.crossTraffic = crossTraffic;
        this.lossPercent = lossPercent;
    }

    private static String queue(final int megabits) {
        return "tbf rate " + megabits + "mbit burst 32k limit 64k";
    }

    String description() {
        return description;
    }

    /** Makes the way to this node bad for so long, and then clear again. Returns the percentage of packets lost. */
    double inflict(final Namespaces hosts, final int node, final int seconds) throws IOException, InterruptedException {
        final List<Process> started = new ArrayList<>();
        try {
            if (!crossTraffic.isEmpty()) {
                started.add(start(hosts, node, "iperf3 --server --one-off"));
                TimeUnit.MILLISECONDS.sleep(SETUP_MS);
            }
            set(hosts, node, true);
            if (!crossTraffic.isEmpty()) {
                // The time limit ends the traffic even if this process is killed.
                final String client = "iperf3 --time " + (seconds + SPARE_S) + " --client " + hosts.address(node);
                started.add(start(hosts, 1, client + " " + crossTraffic));
            }
            TimeUnit.SECONDS.sleep(seconds);
            ScenarioFailure.unless(started.stream().allMatch(Process::isAlive), "iperf3 has ended too early");
        } finally {
            for (final Process process : started) {
                process.destroyForcibly().waitFor();
            }
        }
        final double lostPercent = lossPercent > 0 ? lossPercent : hosts.droppedPercent(node);
        set(hosts, node, false);
        return lostPercent;
    }

    private void set(final Namespaces hosts, final int node, final boolean isBad) {
        if (lossPercent > 0) {
            hosts.setDropping(node, "-i eth0 -m statistic --mode random --probability " + lossPercent / 100.0, isBad);
        } else {
            hosts.setQueue(node, isBad ? queue : "pfifo limit 10000");
        }
    }

    private static Process start(final Namespaces hosts, final int node, final String command) throws IOException {
        final List<String> words = new ArrayList<>(hosts.in(node));
        words.addAll(List.of(command.split(" ")));
        return new ProcessBuilder(words)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectErrorStream(true)
                .start();
    }
}
