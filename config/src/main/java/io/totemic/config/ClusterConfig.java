/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import io.totemic.files.MarkedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * All settings of one node as typed, effective values: defaults are filled in, derived timeouts computed and rules
 * checked.
 *
 * <p>Source: corosync.conf(5).
 *
 * @param totem section totem: timers, windows, ports
 * @param nodeList section nodelist: at least one node
 * @param quorum section quorum
 * @param logging section logging
 * @param system section system
 * @param protection encryption settings of section totem
 * @param transport section totemic, and the multicast address of totem.interface
 * @param notices parts of the file that have no effect, in the order of its lines
 */
public record ClusterConfig(
        @InternalApi TotemConfig totem,
        @InternalApi NodeListConfig nodeList,
        @InternalApi QuorumConfig quorum,
        @InternalApi LoggingConfig logging,
        @InternalApi SystemConfig system,
        @InternalApi ProtectionConfig protection,
        @InternalApi TransportConfig transport,
        @InternalApi List<ConfigNotice> notices) {

    /** Written by some Windows editors at the start of a text file. */
    public ClusterConfig {
        Objects.requireNonNull(totem, "totem");
        Objects.requireNonNull(nodeList, "nodeList");
        Objects.requireNonNull(quorum, "quorum");
        Objects.requireNonNull(logging, "logging");
        Objects.requireNonNull(system, "system");
        Objects.requireNonNull(protection, "protection");
        Objects.requireNonNull(transport, "transport");
        notices = List.copyOf(notices);
    }

    /**
     * Loads the settings of a file as {@link #read} does.
     *
     * @param file the configuration file
     * @throws IOException if the file cannot be read
     * @throws ConfigException with all problems of its content
     */
    public static ClusterConfig load(final Path file) throws IOException {
        return read(file).orThrow();
    }

    /**
     * Reads a file and returns its settings with all problems and notices. The file is decoded as UTF-8, as UTF-16 if
     * it starts with a byte-order mark, or as ISO 8859-1 if it is not valid UTF-8.
     *
     * @param file the configuration file
     * @throws IOException if the file cannot be read
     */
    @InternalApi
    public static ParsedConfig read(final Path file) throws IOException {
        return CorosyncConfParser.parse(file.toString(), decode(SmallFile.read(file)));
    }

    /**
     * Parses the settings in a string, for example in a test. Messages refer to the file as {@code corosync.conf}.
     *
     * @param text content of a configuration file
     * @throws ConfigException with all problems of the text
     */
    public static ClusterConfig fromText(final String text) {
        return CorosyncConfParser.parse("corosync.conf", text).orThrow();
    }

    /** The links that are used; at least one. */
    @InternalApi
    public LinksConfig links() {
        final List<LinkConfig> complete = transport.links().all().stream()
                .filter(link -> nodeList.nodes().stream()
                        .noneMatch(node -> node.addressOn(link.number()).isEmpty()))
                .toList();
        return complete.size() > 1 && transport.dataDestination() != DataDestination.MULTICAST
                ? new LinksConfig(transport.links().mode(), complete)
                : LinksConfig.of(nodeList.nodes().get(0).link(), totem.mcastPort());
    }

    /**
     * These settings with the nodes, links, quorum options, timers and limits of {@code proposed}. What a node decides
     * for itself, and what only a restart can change, stays as it is; except the quorum provider and device, which
     * {@link ConfigEdition#changesTo} refuses to change.
     */
    @InternalApi
    public ClusterConfig changedTo(final ClusterConfig proposed) {
        final LinksConfig next = proposed.links().withPortsOf(links());
        return new ClusterConfig(
                proposed.totem.withIdentityOf(totem, next.all().get(0).port()),
                proposed.nodeList,
                proposed.quorum,
                logging,
                system,
                protection,
                transport.with(next),
                notices);
    }

    /** Corosync takes any bytes, so an old file may have comments and names in ISO 8859-1. */
    static String decode(final byte[] bytes) {
        final boolean isUtf8 =
                Arrays.equals(bytes, new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
        return MarkedText.decode(bytes, isUtf8 ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    }
}
