/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.config.NextStart;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkState;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What a node has or lacks on its host at the moment. Safe from any thread. */
public final class HostConditions {
    private final ServiceMeter service = new ServiceMeter();
    private volatile LinkState link = new LinkState(Map.of(), "", List.of(), Map.of(), Set.of());
    private volatile ClientBudget clients = new ClientBudget(0);
    private volatile Optional<NextStart> nextStart = Optional.empty();
    private volatile Optional<ServedCertificate> certificate = Optional.empty();
    private volatile OptionalLong freeDiskBytes = OptionalLong.empty();
    private volatile OptionalLong diskRoomBytes = OptionalLong.empty();
    private volatile boolean isWillKept;
    private volatile boolean areClientsRequired;
    private volatile String clientsProblem = "their sockets are not open yet";

    HostConditions() {}

    /** The link has opened its port, or found other addresses. */
    public void onLink(final LinkState state) {
        link = state;
    }

    /** The links, with counters that are up to a second old. */
    public LinkState links() {
        return link;
    }

    /** The addresses that the link uses. */
    public Map<NodeId, InetAddress> addresses() {
        return link.addresses();
    }

    /** The process that keeps the last will has started or ended. */
    public void onWill(final boolean isKept) {
        isWillKept = isKept;
    }

    /** Whether the other nodes will be told when this process ends. */
    public boolean isWillKept() {
        return isWillKept;
    }

    /** The files of the node were looked at. */
    public void onNextStart(final Optional<NextStart> found) {
        nextStart = found;
    }

    /** What is wrong with the files for the next start; empty if nothing is, or if the node has no files. */
    public Optional<NextStart> nextStart() {
        return nextStart;
    }

    /** The files for HTTPS were looked at. */
    public void onCertificate(final ServedCertificate served) {
        certificate = Optional.of(served);
    }

    /** Empty without HTTPS. */
    public Optional<ServedCertificate> certificate() {
        return certificate;
    }

    /** The file system of the state directory was looked at. */
    public void onDisk(final long freeBytes, final long roomBytes) {
        diskRoomBytes = OptionalLong.of(roomBytes);
        freeDiskBytes = OptionalLong.of(freeBytes);
    }

    /** How much the node can still store in its state directory; empty before the first look. */
    public OptionalLong freeDiskBytes() {
        return freeDiskBytes;
    }

    /** By how much the durable states may grow before that disk is full; empty before the first look. */
    public OptionalLong diskRoomBytes() {
        return diskRoomBytes;
    }

    /** Sets the limit of {@link #clients()}; called before any client is served. */
    public void limitClients(final long limitBytes) {
        clients = new ClientBudget(limitBytes);
    }

    /** The memory for the clients of the node. */
    public ClientBudget clients() {
        return clients;
    }

    /** What those clients get over HTTP. */
    public ServiceMeter service() {
        return service;
    }

    /** From now on, the node is ready only while it serves Corosync's clients. */
    public void requireClients() {
        areClientsRequired = true;
    }

    /** Sets why Corosync's clients are not served; empty if they are. */
    public void onClients(final String problem) {
        clientsProblem = problem;
    }

    /** Why the node is of no use, whatever ring it is on; empty if it lacks nothing. */
    public String problem() {
        final String ofLink = link.problem();
        final String ofClients = clientsProblem;
        return ofLink.isEmpty() && areClientsRequired && !ofClients.isEmpty()
                ? "clients are not served: " + ofClients
                : ofLink;
    }
}
