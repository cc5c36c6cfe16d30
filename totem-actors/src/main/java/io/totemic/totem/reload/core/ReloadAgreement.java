/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.TransitionalConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the members of a ring change to their new configuration files together, or not at all.
 *
 * <p>Where a request is delivered, each member begins to read its own file, and then reports whether it can change to
 * it. Where the last report is delivered, all members change, or none does if one of them refused. Only one reload is
 * under way at a time, and the next regular configuration ends it.
 *
 * <p>Reports are safe messages. So if a member delivers the last one before the ring breaks, every other member will
 * deliver it too, unless it fails. If the ring breaks earlier, the nodes that stay together still decide alike, but
 * nodes that are separated from them may not. They learn of it when the next ring is synchronised, and change alone.
 * If the members have changed to a proposal instead of their files, one of them makes the same proposal again for those
 * that have missed it.
 *
 * <p>Times in ns. Not thread-safe; called only by its actor.
 */
public final class ReloadAgreement {

    /** Length of the longest reason that a node sends. */
    static final int REASON_MAX_CHARS = 2_000;

    private static final String CUT = "...";
    private static final String FORMING = "a configuration is being formed";

    /** Of a request that nobody on this node waits for. */
    private static final int NO_TICKET = 0;

    /** A reload that is under way. {@code file} is null until this node has read it. */
    private record Round(
            ReloadId id,
            NodeId requester,
            int ticket,
            String proposal,
            SortedMap<NodeId, ReloadMessage.Report> reports,
            Reading.Ready file) {

        Round with(final Reading.Ready read) {
            return new Round(id, requester, ticket, proposal, reports, read);
        }

        boolean isFor(final ReloadId reload) {
            return id.equals(reload);
        }
    }

    private final NodeId self;
    private NodeSet configured;
    private final long timeoutNs;
    private RegularConfiguration configuration;
    private NodeSet present = NodeSet.EMPTY;
    private boolean isSuspended = true;
    private boolean isSynchronised;
    private int requests;
    private Round round;
    private long deadlineNs = Deadlines.NONE;
    private ReloadId last = ReloadId.NONE;
    private String lastProposal = "";
    private ReloadId missed = ReloadId.NONE;
    private long droppedMessages;

    /**
     * The agreement of a node before its first ring.
     *
     * @param configured all nodes of the cluster
     * @param timeoutNs how long members may take to read their files
     */
    public ReloadAgreement(final NodeId self, final NodeSet configured, final long timeoutNs) {
        this.self = self;
        this.configured = configured;
        this.timeoutNs = timeoutNs;
    }

    /** The nodelist was reloaded. */
    public void onNodes(final NodeSet newConfigured) {
        configured = newConfigured;
    }

    /** This node has changed its settings without the others: it no longer has those of the last reload. */
    public void onChangedAlone() {
        last = ReloadId.NONE;
        lastProposal = "";
    }

    /** The node has entered GATHER. */
    public void onSuspended() {
        isSuspended = true;
    }

    /** The ring has ended. What its members have already sent is still delivered to those that stay together. */
    public void onTransitional(final TransitionalConfiguration transitional) {
        present = transitional.members();
        isSynchronised = false;
    }

    /** A ring was installed. */
    public void onRegular(final RegularConfiguration regular, final Effects<ReloadEffect> out) {
        if (round != null) {
            end("the membership changed before all nodes had read their files", out);
        }
        configuration = regular;
        present = regular.members();
        isSuspended = false;
        isSynchronised = false;
        requests = 0;
        // If the file were taken over now, the others would not learn of it from this contribution.
        missed = ReloadId.NONE;
        out.add(new ReloadEffect.Contribute(regular.ringId(), ReloadCodec.encode(new ReloadMessage.Last(last))));
    }

    /** All members have contributed the last reload that they know of. */
    public void onSynchronised(final SortedMap<NodeId, byte[]> contributions, final Effects<ReloadEffect> out) {
        isSynchronised = true;
        final TreeMap<NodeId, ReloadId> known = new TreeMap<>();
        contributions.forEach((member, contribution) -> known.put(
                member,
                ReloadCodec.decode(contribution) instanceof ReloadMessage.Last received
                        ? received.reload()
                        : ReloadId.NONE));
        final ReloadId latest = known.values().stream().reduce(ReloadId.NONE, ReloadId::later);
        missed = latest.equals(last) ? ReloadId.NONE : latest;
        if (!missed.equals(ReloadId.NONE)) {
            out.add(new ReloadEffect.Read(missed, ""));
        } else if (!lastProposal.isEmpty() && isFirstOfThoseThatKnow(latest, known)) {
            submit(new ReloadMessage.Request(NO_TICKET, lastProposal), Guarantee.AGREED, out);
        }
    }

    /** Whether this node has to tell others of the latest reload. */
    private boolean isFirstOfThoseThatKnow(final ReloadId latest, final SortedMap<NodeId, ReloadId> known) {
        final List<NodeId> knowing = known.keySet().stream()
                .filter(member -> known.get(member).equals(latest))
                .toList();
        return knowing.size() < known.size() && knowing.get(0).equals(self);
    }

    /**
     * An operator wants all members to reload their files. The answer, with the same ticket, follows when they have
     * done so, or will not.
     *
     * @param proposal what they are to change to instead of their files; empty for the files
     */
    public void onWanted(final int ticket, final String proposal, final Effects<ReloadEffect> out) {
        final ReloadResult obstacle = isSuspended ? new ReloadResult.TryAgain(FORMING) : obstacle();
        if (obstacle == null) {
            submit(new ReloadMessage.Request(ticket, proposal), Guarantee.AGREED, out);
        } else {
            out.add(new ReloadEffect.Answer(ticket, obstacle));
        }
    }

    /** A message of {@code sender}, at its place in the order. */
    public void onMessage(final NodeId sender, final byte[] body, final long nowNs, final Effects<ReloadEffect> out) {
        final ReloadMessage message = ReloadCodec.decode(body);
        switch (message) {
            case ReloadMessage.Request request -> onRequest(sender, request, nowNs, out);
            case ReloadMessage.Report report -> {
                if (round != null && round.isFor(report.reload())) {
                    round.reports.put(sender, report);
                    if (round.reports.size() == configuration.members().size()) {
                        decide(out);
                    }
                }
            }
            case ReloadMessage.Cancel cancel -> {
                if (round != null && round.isFor(cancel.reload())) {
                    final NodeSet silent = configuration.members().minus(NodeSet.copyOf(round.reports.keySet()));
                    end("nodes " + silent + " have not read their files in time; check their disks, or stop them", out);
                }
            }
            case null, default -> droppedMessages++;
        }
    }

    /** Messages that could not be read: from a later build, or damaged. */
    public long droppedMessages() {
        return droppedMessages;
    }

    private void onRequest(
            final NodeId sender,
            final ReloadMessage.Request request,
            final long nowNs,
            final Effects<ReloadEffect> out) {
        final ReloadResult obstacle = obstacle();
        if (obstacle != null) {
            answer(sender, request.ticket(), obstacle, out);
            return;
        }
        requests++;
        round = new Round(
                new ReloadId(configuration.ringId(), requests),
                sender,
                request.ticket(),
                request.proposal(),
                new TreeMap<>(),
                null);
        if (sender.equals(self)) {
            deadlineNs = nowNs + timeoutNs;
        }
        out.add(new ReloadEffect.Log(false, "Config reload requested by node " + sender));
        out.add(new ReloadEffect.Read(round.id, request.proposal()));
    }

    /** Why no reload can begin at this place in the order; null if it can. */
    private ReloadResult obstacle() {
        if (!isSynchronised) {
            return new ReloadResult.TryAgain(FORMING);
        }
        return round == null
                ? null
                : new ReloadResult.TryAgain("a reload that node " + round.requester + " requested is under way");
    }

    /** This node has read its file, for {@code reload}. */
    public void onRead(final ReloadId reload, final Reading reading, final Effects<ReloadEffect> out) {
        if (round != null && round.isFor(reload)) {
            submit(report(reload, reading), Guarantee.SAFE, out);
            if (reading instanceof Reading.Ready ready) {
                round = round.with(ready);
            }
        } else if (reload.equals(missed)) {
            missed = ReloadId.NONE;
            if (reading instanceof Reading.Ready ready) {
                last = reload;
                lastProposal = "";
                out.add(new ReloadEffect.Apply(reload, ready, NodeSet.of(self)));
                // A node that has just started has missed every reload, but has their result already.
                if (ready.isChange()) {
                    out.add(reloadedBy(NodeSet.of(self)));
                }
            } else if (!(reading instanceof Reading.NoFile)) {
                refusalOf(reading)
                        .lines()
                        .forEach(line -> out.add(new ReloadEffect.Log(
                                true, "The other nodes have reloaded their files, but this node cannot: " + line)));
            }
        }
    }

    private static ReloadEffect.Log reloadedBy(final NodeSet nodes) {
        return new ReloadEffect.Log(false, "Config reloaded by nodes " + nodes);
    }

    private static ReloadMessage.Report report(final ReloadId reload, final Reading reading) {
        return new ReloadMessage.Report(
                reload, refusalOf(reading), reading instanceof Reading.Ready ready ? ready.shared() : "");
    }

    private static String refusalOf(final Reading reading) {
        if (reading instanceof Reading.NoFile) {
            return "this node has no configuration file that it could reload";
        }
        return reading instanceof Reading.Refused refused ? shortened(refused.reason()) : "";
    }

    private static String shortened(final String reason) {
        if (reason.length() <= REASON_MAX_CHARS) {
            return reason.isBlank() ? "the file was refused" : reason;
        }
        return reason.substring(0, REASON_MAX_CHARS - CUT.length()) + CUT;
    }

    private void decide(final Effects<ReloadEffect> out) {
        final Round decided = round;
        final List<String> refusals = new ArrayList<>();
        decided.reports.forEach(
                (node, report) -> report.refusal().lines().forEach(line -> refusals.add("node " + node + ": " + line)));
        if (refusals.isEmpty()) {
            refusals.addAll(SharedSettings.differences(decided.reports));
        }
        if (!refusals.isEmpty()) {
            refusals.forEach(refusal -> out.add(new ReloadEffect.Log(true, "Config not reloaded: " + refusal)));
            close(new ReloadResult.Refused(refusals), out);
            return;
        }
        last = decided.id;
        lastProposal = decided.proposal;
        missed = ReloadId.NONE;
        out.add(new ReloadEffect.Apply(decided.id, decided.file, present));
        out.add(reloadedBy(present));
        close(new ReloadResult.Made(configured.minus(present)), out);
    }

    /** Ends the reload without any change on this node. */
    private void end(final String why, final Effects<ReloadEffect> out) {
        out.add(new ReloadEffect.Log(true, "Config not reloaded: " + why));
        close(new ReloadResult.TryAgain(why), out);
    }

    private void close(final ReloadResult result, final Effects<ReloadEffect> out) {
        answer(round.requester, round.ticket, result, out);
        round = null;
        deadlineNs = Deadlines.NONE;
    }

    private void answer(
            final NodeId requester, final int ticket, final ReloadResult result, final Effects<ReloadEffect> out) {
        if (requester.equals(self)) {
            out.add(new ReloadEffect.Answer(ticket, result));
        }
    }

    private static void submit(
            final ReloadMessage message, final Guarantee guarantee, final Effects<ReloadEffect> out) {
        out.add(new ReloadEffect.Submit(ReloadCodec.encode(message), guarantee));
    }

    /** Time in ns at which to call {@link #onTime} next; {@code Deadlines.NONE} for never. */
    public long deadlineNs() {
        return deadlineNs;
    }

    /** Gives up the reload that this node requested, if its time is over. All members do so at one place. */
    public void onTime(final long nowNs, final Effects<ReloadEffect> out) {
        if (nowNs >= deadlineNs) {
            deadlineNs = Deadlines.NONE;
            submit(new ReloadMessage.Cancel(round.id), Guarantee.AGREED, out);
        }
    }
}
