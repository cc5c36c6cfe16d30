/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** One fault and its repair, as a writer on a healthy host sees them. */
final class Trial {
    /** Longer than etcd's election timeout can be. */
    private static final long PAUSE_MS = 2_000;

    /** Longer than the default token timeout, because a majority goes on confirming writes until then. */
    private static final long BROKEN_LINK_MS = 5_000;

    /** A sickness lasts so long: longer than an exclusion takes at the default timeouts. */
    static final long SICKNESS_MS = 15_000;

    /** Longer than a sequencer takes to resign. */
    private static final long WRITING_ALONE_MS = 500;

    private static final Duration LATE_ONE_WAY = Duration.ofMillis(360);

    /** So many writes show that the service works. */
    private static final int CALM_WRITES = 30;

    /**
     * Times in seconds.
     *
     * @param gapS the longest time without a confirmed write, until the repair; for a pause, until all nodes write
     * @param repairGapS the same from the repair until all nodes write
     * @param lockS until the victim's lock was granted elsewhere, if it had one
     * @param singletonStops on the nodes that the fault did not touch
     */
    record Result(
            Fault fault,
            int victim,
            double gapS,
            double repairGapS,
            OptionalDouble lockS,
            boolean isOneHolder,
            int singletonStops) {}

    private final Namespaces hosts;
    private final Service service;
    private final Fault fault;
    private int victim;
    private int observer;
    private int third;

    Trial(final Namespaces hosts, final Service service, final Fault fault) {
        this.hosts = hosts;
        this.service = service;
        this.fault = fault;
    }

    Result run(final int number) throws IOException, InterruptedException {
        chooseNodes(number);
        final ContestedLock lock = fault.movesLocks() && service instanceof TotemicService
                ? ContestedLock.between(service.client(victim), service.client(observer))
                : null;
        placeSequencer();
        final int stopsBefore = singletonStops();

        final long beganNs = System.nanoTime();
        setFault(true);
        if (fault.isSickness()) {
            Thread.sleep(SICKNESS_MS);
        } else if (fault == Fault.LINK) {
            Thread.sleep(BROKEN_LINK_MS);
        } else if (fault == Fault.PAUSE) {
            Thread.sleep(PAUSE_MS);
        }
        if (fault != Fault.PAUSE && !fault.isSickness()) {
            awaitWrites();
        }
        final OptionalDouble lockS =
                lock == null ? OptionalDouble.empty() : OptionalDouble.of((lock.awaitMoveNs() - beganNs) / 1e9);

        final long repairedNs = System.nanoTime();
        setFault(false);
        service.awaitWhole(observer);
        awaitWrites();
        final long endedNs = System.nanoTime();
        return new Result(
                fault,
                victim,
                gapS(beganNs, fault == Fault.PAUSE ? endedNs : repairedNs),
                gapS(repairedNs, endedNs),
                lockS,
                lock == null || (lock.hasTokenGrown() && (fault == Fault.KILL || lock.awaitMarginNs() > 0)),
                singletonStops() - stopsBefore);
    }

    private void chooseNodes(final int number) throws InterruptedException {
        // An election may follow the last repair.
        do {
            victim = service.victim(number);
            final int next = victim % Service.NODES + 1;
            final int previous = next % Service.NODES + 1;
            observer = number % 2 == 0 ? next : previous;
            third = number % 2 == 0 ? previous : next;
            service.awaitWhole(observer);
            awaitWrites();
        } while (victim != service.victim(number));
    }

    /** The node that writes alone becomes the sequencer, and stays it when others write too. */
    private void placeSequencer() throws InterruptedException {
        if (fault == Fault.SEQUENCER_CABLE) {
            service.client(observer).send("WRITER OFF");
            service.client(victim).send("WRITER ON");
        }
        Thread.sleep(WRITING_ALONE_MS);
        service.client(observer).send("WRITER ON");
        awaitWrites();
    }

    private void setFault(final boolean isOn) throws IOException, InterruptedException {
        switch (fault) {
            case KILL -> {
                if (isOn) {
                    service.kill(victim);
                } else {
                    service.startNode(victim);
                }
            }
            case CABLE, SEQUENCER_CABLE -> hosts.setCut(0, victim, Namespaces.Cut.CARRIER, isOn);
            case FREEZE, PAUSE -> service.process(victim).signal(isOn ? "STOP" : "CONT");
            case LINK -> hosts.setApart(victim, third, isOn);
            case LATE_LINK -> {
                if (isOn) {
                    hosts.beginDelay(victim, LATE_ONE_WAY, service.directory());
                } else {
                    hosts.endDelay(victim);
                }
            }
            case HUNG_DISK -> service.disk(victim).setFrozen(isOn);
            case FULL_DISK -> service.disk(victim).setFull(isOn);
            case LOST_DATA -> hosts.setDropping(victim, service.dataPackets(), isOn);
        }
        if (!isOn && fault.isSickness() && !service.process(victim).isAlive()) {
            // As its service manager would: etcd ends when its disk is full.
            service.startNode(victim);
        }
    }

    private void awaitWrites() throws InterruptedException {
        final NodeProcess client = service.client(observer);
        client.await(LightWriter.WROTE, client.count(LightWriter.WROTE) + CALM_WRITES, Service.LIMIT_S);
    }

    private double gapS(final long fromNs, final long toNs) {
        return LightWriter.longestGapNs(
                        service.client(observer).reported(LightWriter.WROTE).stream()
                                .mapToLong(line -> line.number(0)),
                        fromNs,
                        toNs)
                / 1e9;
    }

    /** A ring must leave out one end of a broken link, and may choose either. */
    private int singletonStops() {
        return (fault == Fault.LINK ? IntStream.of(observer) : IntStream.of(observer, third))
                .map(node -> service.client(node).count(OutageMemberCommand.SINGLETON_STOPPED))
                .sum();
    }
}
