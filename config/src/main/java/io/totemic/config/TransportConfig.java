/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.List;
import java.util.Objects;

/**
 * Settings of the Aeron transport: section {@code totemic}, and the multicast address of {@code totem.interface}.
 *
 * @param idleStrategy what the transport threads do while idle
 * @param dataDestination how data frames are sent to all nodes
 * @param multicastAddress IPv4 multicast group for data frames; used only with {@link DataDestination#MULTICAST}
 * @param driverDirectory directory of the media driver; empty for the default
 * @param links the links on which all nodes have an address, if there are several; {@link ClusterConfig#links()} has
 *     those that are used
 * @param multicastTtl time to live of datagrams to the multicast group, 0 to 255
 */
public record TransportConfig(
        IdleStrategy idleStrategy,
        DataDestination dataDestination,
        String multicastAddress,
        String driverDirectory,
        LinksConfig links,
        int multicastTtl) {

    /** Datagrams stay in their subnet. */
    static final int DEFAULT_TTL = 1;

    public TransportConfig {
        Objects.requireNonNull(idleStrategy, "idleStrategy");
        Objects.requireNonNull(dataDestination, "dataDestination");
        Objects.requireNonNull(multicastAddress, "multicastAddress");
        Objects.requireNonNull(driverDirectory, "driverDirectory");
        links = links.isRedundant() ? links : new LinksConfig(LinkMode.PASSIVE, List.of());
    }

    TransportConfig with(final LinksConfig newLinks) {
        return new TransportConfig(
                idleStrategy, dataDestination, multicastAddress, driverDirectory, newLinks, multicastTtl);
    }
}
