/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.threads.ThreadShortage;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.channels.DatagramChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Follows the interface that has one address of this node: it can get another MTU, disappear, and be created again. A
 * separate thread looks at it once a second, because listing the interfaces takes long on a host with many of them.
 */
final class InterfaceWatch implements AutoCloseable {

    /** A change is known after this time at the latest. */
    static final long INTERVAL_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** The thread sleeps so many times as long as it works. */
    private static final int REST_FACTOR = 100;

    private final InetAddress address;
    private final String zone;
    private final Function<InetAddress, List<HostInterface>> interfaces;
    private final Thread thread = new Thread(this::lookAgainAndAgain, "totemic-interface");

    /** Once known, the only interface that counts for a link-local address; empty until then. */
    private String name = "";

    private volatile Optional<HostInterface> current;

    /**
     * Looks at once, and starts the thread.
     *
     * @param zone what the nodelist has after the {@code %} of the address; empty if there is none
     */
    InterfaceWatch(
            final InetAddress address, final String zone, final Function<InetAddress, List<HostInterface>> interfaces) {
        this.address = address;
        this.zone = zone;
        this.interfaces = interfaces;
        if (HostInterface.isNeededFor(address) && !zone.matches("[0-9]*")) {
            name = zone;
        }
        look();
        if (!current.equals(Optional.of(HostInterface.LOOPBACK))) {
            thread.setDaemon(true);
            ThreadShortage.startWhenPossible(thread);
        }
    }

    boolean isFor(final InetAddress otherAddress, final String otherZone) {
        return address.equals(otherAddress) && zone.equals(otherZone);
    }

    /** Empty while no interface has the address. */
    Optional<HostInterface> current() {
        return current;
    }

    /** Looks at the interfaces now, which may take long. */
    synchronized void look() {
        final int writtenIndex = address instanceof Inet6Address scoped ? scoped.getScopeId() : 0;
        current = interfaces.apply(address).stream()
                .filter(each -> name.isEmpty() || name.equals(each.name()))
                .min(Comparator.comparing(each -> each.index() != writtenIndex));
        if (HostInterface.isNeededFor(address)) {
            name = current.map(HostInterface::name).orElse(name);
        }
    }

    private void lookAgainAndAgain() {
        try {
            long workedNs = 0;
            while (true) {
                TimeUnit.NANOSECONDS.sleep(Math.max(INTERVAL_NS, Math.min(REST_FACTOR * workedNs, INTERVAL_MAX_NS)));
                final long beganNs = System.nanoTime();
                if (hasDescriptor()) {
                    look();
                }
                workedNs = System.nanoTime() - beganNs;
            }
        } catch (final InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Without one the list of interfaces is empty, although all are still there. */
    private static boolean hasDescriptor() {
        try {
            DatagramChannel.open().close();
            return true;
        } catch (final IOException none) {
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
