/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.trace;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.TransitionalConfiguration;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The format of a trace, version 1. A file contains one or more incarnations of one node. Each begins with a header and
 * ends with {@code end}; without {@code end}, the last actions of the node are unknown.
 *
 * <pre>
 * totemic-trace 1 node 3 incarnation 1753170000123 base 1753170000123000000 cluster demo
 * 1200 state GATHER 3.4 15
 * 5400 regular 1.8 1,2,3 joined 1,2 uses 0.7
 * 5400 transitional 1.8 from 3.4 members 3 left -
 * 7000 token 1.8 12 seq 5 aru 4
 * 7010 originated 1.8:6 3 9f31c20a
 * 7900 delivered 1.8:6 3 9f31c20a
 * 7910 delivered 1.8:7 2 77b0a3ff safe
 * 7950 queue 17 of 16384
 * 8000 group-ring orders 1.8 1,2,3 companions 3 QUORATE
 * 8000 view orders 1/1,3/1 joined 3/1=JOIN left -
 * 8100 message orders 1.8:6 3/1 ~5be10023
 * 9000 gap 12
 * 9900 end
 * </pre>
 *
 * <p>Times are in nanoseconds since {@code base}, which is a Unix time in nanoseconds. Names of groups are URL-encoded.
 * A frame has its originator, the hash of its content, and the word safe if it was sent with that guarantee. A message
 * has its sender and an identifier: a tilde and the hash of its content, or a name of its own. {@code gap} gives the
 * number of lost lines. A line that ends with a tilde and a line without a line feed are incomplete and have no
 * meaning.
 *
 * <p>A flight recorder overwrites its oldest lines, and has these too:
 *
 * <pre>
 * 1200 missing all
 * 1210 ring 1.8 1,2,3 joined 1,2 uses 0.7
 * 7000 missing frames
 * 7910 delivered 1.8:7+16 2 ?
 * </pre>
 *
 * <p>{@code missing} says that all lines before it are lost, or only those of frames and tokens. {@code ring} repeats
 * the last regular configuration. {@code +16} stands for the next 16 frames of the same originator, and the question
 * mark for a content that was not recorded.
 */
public final class TraceLines {

    /** First word of a header. */
    public static final String MAGIC = "totemic-trace";

    /** Second word of a header. */
    public static final String VERSION = "1";

    /** Last word of a frame that is delivered only when all nodes have it. */
    public static final String SAFE = "safe";

    /** Ends an incomplete line. */
    public static final char CUT = '~';

    /** Precedes the hash that identifies a message without a name. */
    public static final char HASH = '~';

    /** Stands for no node and no member. */
    public static final String NOBODY = "-";

    /** Stands for the hash of a content that was not recorded. */
    public static final String UNKNOWN = "?";

    /** Precedes the number of further frames in a line. */
    public static final char MORE = '+';

    /** The highest number of further frames in a line. */
    public static final int MORE_MAX = 63;

    private static final Pattern CAPABILITY_NUMBERS = Pattern.compile("none|\\d+(,\\d+){0,63}");

    private TraceLines() {}

    /** The first line of an incarnation. */
    public static String header(
            final NodeId node, final long incarnation, final long baseNs, final String clusterName) {
        return MAGIC + " " + VERSION + " node " + node + " incarnation " + incarnation + " base " + baseNs + " cluster "
                + encoded(clusterName);
    }

    /** A state was entered; {@code reason} is null unless it is GATHER. */
    public static String state(final long atNs, final StateName state, final RingId ringId, final GatherReason reason) {
        return atNs + " state " + state + " " + ringId + (reason == null ? "" : " " + reason.number());
    }

    /** A frame was numbered. */
    public static String originated(
            final long atNs,
            final RingId ringId,
            final int seq,
            final NodeId sender,
            final int contentHash,
            final boolean isSafe) {
        return atNs + " originated " + frame(ringId, seq, sender, contentHash, isSafe);
    }

    /** A frame was delivered. */
    public static String delivered(
            final long atNs,
            final RingId ringId,
            final int seq,
            final NodeId sender,
            final int contentHash,
            final boolean isSafe) {
        return atNs + " delivered " + frame(ringId, seq, sender, contentHash, isSafe);
    }

    /** Consecutive frames of one originator were numbered here or delivered; their contents are not recorded. */
    public static String frames(
            final long atNs,
            final boolean isDelivery,
            final RingId ringId,
            final int firstSeq,
            final int more,
            final NodeId sender,
            final boolean isSafe) {
        return atNs + (isDelivery ? " delivered " : " originated ") + frame(ringId, firstSeq)
                + (more == 0 ? "" : "" + MORE + more) + " " + sender + " " + UNKNOWN + (isSafe ? " " + SAFE : "");
    }

    /** A configuration was delivered. */
    public static String configuration(final long atNs, final Configuration configuration) {
        if (configuration instanceof TransitionalConfiguration transitional) {
            return atNs + " transitional " + transitional.ringId() + " from " + transitional.oldRingId() + " members "
                    + list(transitional.members()) + " left " + list(transitional.left());
        }
        return regular(atNs, "regular", (RegularConfiguration) configuration);
    }

    /** The node has been on this ring since an earlier line, which may be lost. */
    public static String ring(final long atNs, final RegularConfiguration configuration) {
        return regular(atNs, "ring", configuration);
    }

    private static String regular(final long atNs, final String word, final RegularConfiguration regular) {
        return atNs + " " + word + " " + regular.ringId() + " " + list(regular.members()) + " joined "
                + list(regular.joined()) + " uses " + regular.level();
    }

    /**
     * The level that the word after {@code uses} stands for. Releases up to 0.6 wrote the numbers of capabilities
     * there, or {@code none}; their rings count as of the oldest level.
     *
     * @throws IllegalArgumentException if the word is neither
     */
    public static Level levelOf(final String word) {
        if (!CAPABILITY_NUMBERS.matcher(word).matches()) {
            return Level.parse(word);
        }
        return List.of(word.split(",")).contains("43") ? Level.V0_7 : Level.OLDEST;
    }

    /** A token was accepted. */
    public static String token(final long atNs, final RingId ringId, final int tokenSeq, final int seq, final int aru) {
        return atNs + " token " + ringId + " " + Integer.toUnsignedString(tokenSeq) + " seq "
                + Integer.toUnsignedString(seq) + " aru " + Integer.toUnsignedString(aru);
    }

    /** The sort queue contains more frames than ever before. */
    public static String queue(final long atNs, final int frames, final int capacity) {
        return atNs + " queue " + frames + " of " + capacity;
    }

    /** A member was notified of a ring. */
    public static String groupRing(
            final long atNs,
            final String group,
            final RingId ringId,
            final NodeSet members,
            final NodeSet transitionalSet,
            final QuorumVerdict.State verdict) {
        return atNs + " group-ring " + encoded(group) + " " + ringId + " " + list(members) + " companions "
                + list(transitionalSet) + " " + verdict;
    }

    /** A member was notified of a change of its group. */
    public static String view(
            final long atNs,
            final String group,
            final Collection<GroupMember> members,
            final SortedMap<GroupMember, ChangeReason> joined,
            final SortedMap<GroupMember, ChangeReason> left) {
        return atNs + " view " + encoded(group) + " " + list(members) + " joined " + changes(joined) + " left "
                + changes(left);
    }

    /** A message was delivered to a member. {@code name} contains no blanks. */
    public static String message(
            final long atNs,
            final String group,
            final RingId ringId,
            final int seq,
            final GroupMember sender,
            final String name) {
        return atNs + " message " + encoded(group) + " " + frame(ringId, seq) + " " + sender + " " + name;
    }

    /** The node started without the data that it had on disk. */
    public static String diskLost(final long atNs) {
        return atNs + " disk-lost";
    }

    /** Lines are missing here. */
    public static String gap(final long atNs, final long lines) {
        return atNs + " gap " + lines;
    }

    /** All earlier lines are lost, or only those of frames and tokens. */
    public static String missing(final long atNs, final boolean isAll) {
        return atNs + " missing " + (isAll ? "all" : "frames");
    }

    /** Nothing happened after this. */
    public static String end(final long atNs) {
        return atNs + " end";
    }

    private static String frame(
            final RingId ringId, final int seq, final NodeId sender, final int contentHash, final boolean isSafe) {
        return frame(ringId, seq) + " " + sender + " " + Integer.toHexString(contentHash) + (isSafe ? " " + SAFE : "");
    }

    private static String frame(final RingId ringId, final int seq) {
        return ringId + ":" + Integer.toUnsignedString(seq);
    }

    private static String changes(final SortedMap<GroupMember, ChangeReason> changes) {
        return list(changes.entrySet().stream()
                .map(change -> change.getKey() + "=" + change.getValue().name())
                .toList());
    }

    private static String list(final Iterable<?> items) {
        final StringJoiner text = new StringJoiner(",").setEmptyValue(NOBODY);
        items.forEach(item -> text.add(item.toString()));
        return text.toString();
    }

    private static String encoded(final String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
