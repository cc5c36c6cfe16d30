/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Scenarios as text, to be stored, compared and edited.
 * <pre>
 * scenario 1
 * seed 17
 * nodes 5
 * duration 20
 * network delay 0.0003+0.0007 loss 20 duplicate 10 reorder 20 corrupt 5 rate 0
 * totem fail_recv_const 50
 * initial-seq 4294967200
 * 0.012 start 1
 * 2.5 crash 3
 * 4 partition 1,2 | 3,4,5
 * 5.1 degrade 1,2 > 3 data delay 0.0003+0.0007 loss 1000 duplicate 0 reorder 0 corrupt 0 rate 0
 * 6 congest 3 rate 2500000 packets 0 queue 65536 cross 150 loss 0
 * </pre>
 *
 * <p>Without {@code initial-seq}, sequences begin as in production. Times are in seconds, exact to the nanosecond;
 * {@code loss} and the like count frames of 1000; {@code rate} is in bytes per second. Empty lines and lines that begin
 * with # are ignored.
 */
public final class ScenarioText {

    private static final String VERSION = "1";
    private static final String VALID = "valid";
    private static final int NS_DIGITS = 9;
    private static final Pattern SECONDS = Pattern.compile("[+-]?\\d{1,12}(\\.\\d{1,12})?");

    private ScenarioText() {}

    /** The text of a scenario. */
    public static String write(final Scenario scenario) {
        final StringBuilder text = new StringBuilder();
        text.append("scenario ").append(VERSION).append('\n');
        text.append("seed ").append(scenario.seed()).append('\n');
        text.append("nodes ").append(scenario.nodes()).append('\n');
        text.append("duration ").append(seconds(scenario.durationNs())).append('\n');
        text.append("network ").append(conditions(scenario.network())).append('\n');
        scenario.totem()
                .forEach((key, value) -> text.append("totem ")
                        .append(key)
                        .append(' ')
                        .append(value)
                        .append('\n'));
        if (scenario.initialSeq() != 0) {
            text.append("initial-seq ")
                    .append(Integer.toUnsignedString(scenario.initialSeq()))
                    .append('\n');
        }
        scenario.schedule()
                .steps()
                .forEach(step -> text.append(seconds(step.atNs()))
                        .append(' ')
                        .append(action(step.action()))
                        .append('\n'));
        return text.toString();
    }

    /** The text of an action, without its time. */
    public static String action(final Action action) {
        return switch (action) {
            case Action.Start start -> "start " + start.node();
            case Action.Crash crash -> "crash " + crash.node();
            case Action.Throw thrown ->
                "throw " + thrown.node() + " " + name(thrown.error()) + " " + name(thrown.actor()) + " "
                        + thrown.calls();
            case Action.TellWill will -> "will " + will.node() + " " + name(will.life());
            case Action.Leave leave -> "leave " + leave.node();
            case Action.Pause pause -> "pause " + pause.node() + " " + seconds(pause.durationNs());
            case Action.Await await -> "await " + await.node() + " " + await.times() + " " + await.name();
            case Action.Kill kill -> "kill " + kill.node();
            case Action.HandOver leave -> "hand-over " + leave.node();
            case Action.Deploy deploy -> (deploy.isNew() ? "deploy " : "roll-back ") + deploy.node();
            case Action.Slow slow -> "slow " + slow.node() + " " + slow.factor();
            case Action.JumpClock jump -> "clock " + jump.node() + " " + seconds(jump.byNs());
            case Action.LoseDisk lose -> "lose-disk " + lose.node();
            case Action.Build build -> "build " + build.node() + " " + build.level();
            case Action.StoreRing store -> "store-ring " + store.node() + " " + Long.toHexString(store.ringSeq());
            case Action.SlowDisk slow -> "slow-disk " + slow.node() + " " + seconds(slow.writeNs());
            case Action.Partition partition ->
                "partition "
                        + partition.parts().stream().map(ScenarioText::nodes).collect(Collectors.joining(" | "));
            case Action.Join _ -> "join";
            case Action.Cut cut -> "cut " + nodes(cut.from()) + " > " + nodes(cut.to());
            case Action.Mend mend -> "mend " + nodes(mend.from()) + " > " + nodes(mend.to());
            case Action.Degrade degrade ->
                "degrade " + nodes(degrade.from()) + " > " + nodes(degrade.to()) + " "
                        + degrade.streams().stream()
                                .map(stream -> stream.name().toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining(","))
                        + " " + conditions(degrade.conditions());
            case Action.Restore restore -> "restore " + nodes(restore.from()) + " > " + nodes(restore.to());
            case Action.Congest congest -> "congest " + congest.node() + " " + port(congest.port());
            case Action.Send send -> "send " + send.node() + " " + send.messages() + " " + send.maxBytes();
            case Action.LeaveGroup leave -> "leave-group " + leave.node() + " " + seconds(leave.awayNs());
            default -> ofMember(action);
        };
    }

    private static String ofMember(final Action action) {
        return switch (action) {
            case Action.JoinMember join ->
                "join-member " + join.node() + " " + join.group() + " " + join.windowBytes() + " "
                        + seconds(join.paceNs());
            case Action.LeaveMember leave -> "leave-member " + leave.node() + " " + leave.which();
            case Action.KillMember kill -> "kill-member " + kill.node() + " " + kill.which();
            case Action.StallMember stall ->
                "stall-member " + stall.node() + " " + stall.which() + " " + seconds(stall.durationNs());
            case Action.SendFrom send ->
                "send-from " + send.node() + " " + send.which() + " " + send.messages() + " " + send.maxBytes();
            default -> ofVotes(action);
        };
    }

    private static String ofVotes(final Action action) {
        return switch (action) {
            case Action.SetVotes set -> "set-votes " + set.node() + " " + set.of() + " " + set.votes();
            case Action.SetExpectedVotes set -> "set-expected-votes " + set.node() + " " + set.votes();
            case Action.CancelWaitForAll cancel -> "cancel-wait-for-all " + cancel.node();
            case Action.LoadKey load -> "load-key " + load.node();
            case Action.ActivateKey activate -> "activate-key " + activate.node() + " " + activate.key();
            case Action.RetireKey retire -> "retire-key " + retire.node() + " " + retire.key();
            case Action.WriteFile write -> "write-file " + write.node() + " " + (write.isValid() ? VALID : "wrong");
            case Action.WriteVotes write ->
                "write-votes " + write.node() + " "
                        + write.votes().stream().map(String::valueOf).collect(Collectors.joining(","));
            case Action.Reload reload -> "reload " + reload.node();
            case Action.Propose propose -> "propose " + propose.node();
            default -> throw new IllegalStateException("no text for " + action);
        };
    }

    private static String name(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** The first word of an action's text. */
    public static String word(final Action action) {
        final String text = action(action);
        final int end = text.indexOf(' ');
        return end < 0 ? text : text.substring(0, end);
    }

    /**
     * Parses a scenario.
     *
     * @param source name of the text for error messages
     * @throws ScenarioSyntaxException if the text is not a valid scenario; names the source, the line and the rule
     */
    public static Scenario read(final String source, final String text) {
        return new Reader(source).read(text.lines().toList());
    }

    private static String seconds(final long ns) {
        return BigDecimal.valueOf(ns, NS_DIGITS).stripTrailingZeros().toPlainString();
    }

    private static String nodes(final NodeSet nodes) {
        return nodes.isEmpty()
                ? "-"
                : StreamSupport.stream(nodes.spliterator(), false)
                        .map(NodeId::toString)
                        .collect(Collectors.joining(","));
    }

    private static String conditions(final LinkConditions of) {
        return "delay " + seconds(of.minDelayNs()) + "+" + seconds(of.meanExtraDelayNs()) + " loss " + of.lossPerMille()
                + " duplicate " + of.duplicationPerMille() + " reorder " + of.reorderPerMille() + " corrupt "
                + of.corruptionPerMille() + " rate " + of.bytesPerSecond();
    }

    /** Reads one text, and keeps track of the current line. */
    private static final class Reader {
        private final String source;
        private int line;
        private long seed;
        private int nodes;
        private long durationNs;
        private LinkConditions network = LinkConditions.CALM;
        private final TreeMap<String, String> totem = new TreeMap<>();
        private int initialSeq;
        private final List<Step> steps = new ArrayList<>();

        private Reader(final String source) {
            this.source = source;
        }

        private Scenario read(final List<String> lines) {
            try {
                for (final String text : lines) {
                    line++;
                    // The same whitespace that strip() removes.
                    final String[] words = text.strip().split("\\p{javaWhitespace}+", -1);
                    if (!words[0].isEmpty() && words[0].charAt(0) != '#') {
                        read(words);
                    }
                }
                return new Scenario(seed, nodes, durationNs, network, totem, initialSeq, new Schedule(steps));
            } catch (final ArrayIndexOutOfBoundsException e) {
                throw wrong("a word is missing at the end");
            } catch (final IllegalArgumentException | ArithmeticException e) {
                throw wrong(String.valueOf(e.getMessage()));
            }
        }

        private void read(final String[] words) {
            switch (words[0]) {
                case "scenario" -> require(words[1].equals(VERSION), "version is " + words[1] + ", must be " + VERSION);
                case "seed" -> seed = Long.parseLong(words[1]);
                case "nodes" -> {
                    require(steps.isEmpty(), "nodes must be set before the steps that name them");
                    nodes = Integer.parseInt(words[1]);
                }
                case "duration" -> durationNs = ns(words[1]);
                case "network" -> network = conditions(words, 1);
                case "totem" -> totem.put(words[1], words[2]);
                case "initial-seq" -> initialSeq = Integer.parseUnsignedInt(words[1]);
                default -> steps.add(new Step(ns(words[0]), action(words)));
            }
        }

        private Action action(final String[] words) {
            return switch (words[1]) {
                case "start" -> new Action.Start(node(words[2]));
                case "crash" -> new Action.Crash(node(words[2]));
                case "throw" ->
                    new Action.Throw(
                            node(words[2]),
                            ThrownError.valueOf(words[3].toUpperCase(Locale.ROOT)),
                            ProtocolActor.valueOf(words[4].toUpperCase(Locale.ROOT)),
                            Integer.parseInt(words[5]));
                case "will" ->
                    new Action.TellWill(node(words[2]), Action.Life.valueOf(words[3].toUpperCase(Locale.ROOT)));
                case "leave" -> new Action.Leave(node(words[2]));
                case "pause" -> new Action.Pause(node(words[2]), ns(words[3]));
                case "slow" -> new Action.Slow(node(words[2]), Integer.parseInt(words[3]));
                case "clock" -> new Action.JumpClock(node(words[2]), ns(words[3]));
                case "lose-disk" -> new Action.LoseDisk(node(words[2]));
                case "build" -> new Action.Build(node(words[2]), Level.parse(words[3]));
                case "store-ring" -> new Action.StoreRing(node(words[2]), Long.parseUnsignedLong(words[3], 16));
                case "slow-disk" -> new Action.SlowDisk(node(words[2]), ns(words[3]));
                case "partition" ->
                    new Action.Partition(Arrays.stream(String.join(" ", Arrays.copyOfRange(words, 2, words.length))
                                    .split("\\|", -1))
                            .map(part -> nodes(part.strip()))
                            .toList());
                case "join" -> new Action.Join();
                case "cut" -> new Action.Cut(nodes(words[2]), target(words));
                case "mend" -> new Action.Mend(nodes(words[2]), target(words));
                case "degrade" ->
                    new Action.Degrade(
                            nodes(words[2]),
                            target(words),
                            Arrays.stream(words[5].split(",", -1))
                                    .map(name -> FrameStream.valueOf(name.toUpperCase(Locale.ROOT)))
                                    .toList(),
                            conditions(words, 6));
                case "congest" -> new Action.Congest(node(words[2]), port(words));
                case "restore" -> new Action.Restore(nodes(words[2]), target(words));
                case "send" -> new Action.Send(node(words[2]), Integer.parseInt(words[3]), Integer.parseInt(words[4]));
                case "leave-group" -> new Action.LeaveGroup(node(words[2]), ns(words[3]));
                default -> ofMember(words);
            };
        }

        private Action ofMember(final String[] words) {
            return switch (words[1]) {
                case "join-member" ->
                    new Action.JoinMember(
                            node(words[2]), Integer.parseInt(words[3]), Long.parseLong(words[4]), ns(words[5]));
                case "leave-member" -> new Action.LeaveMember(node(words[2]), Integer.parseInt(words[3]));
                case "kill-member" -> new Action.KillMember(node(words[2]), Integer.parseInt(words[3]));
                case "stall-member" -> new Action.StallMember(node(words[2]), Integer.parseInt(words[3]), ns(words[4]));
                case "send-from" ->
                    new Action.SendFrom(
                            node(words[2]),
                            Integer.parseInt(words[3]),
                            Integer.parseInt(words[4]),
                            Integer.parseInt(words[5]));
                case "set-votes" -> new Action.SetVotes(node(words[2]), node(words[3]), Integer.parseInt(words[4]));
                case "set-expected-votes" -> new Action.SetExpectedVotes(node(words[2]), Integer.parseInt(words[3]));
                case "cancel-wait-for-all" -> new Action.CancelWaitForAll(node(words[2]));
                case "load-key" -> new Action.LoadKey(node(words[2]));
                case "activate-key" -> new Action.ActivateKey(node(words[2]), Integer.parseInt(words[3]));
                case "retire-key" -> new Action.RetireKey(node(words[2]), Integer.parseInt(words[3]));
                case "write-file" -> new Action.WriteFile(node(words[2]), words[3].equals(VALID));
                case "write-votes" ->
                    new Action.WriteVotes(
                            node(words[2]),
                            Stream.of(words[3].split(",", -1))
                                    .map(Integer::valueOf)
                                    .toList());
                case "reload" -> new Action.Reload(node(words[2]));
                case "propose" -> new Action.Propose(node(words[2]));
                default -> throw wrong("unknown action " + words[1]);
            };
        }

        private NodeSet target(final String[] words) {
            require(words[3].equals(">"), "expected >, found " + words[3]);
            return nodes(words[4]);
        }

        private LinkConditions conditions(final String[] words, final int from) {
            final String[] names = {"delay", "loss", "duplicate", "reorder", "corrupt", "rate"};
            for (int i = 0; i < names.length; i++) {
                final String name = words[from + 2 * i];
                require(name.equals(names[i]), "expected " + names[i] + ", found " + name);
            }
            final String[] delays = words[from + 1].split("\\+", -1);
            return new LinkConditions(
                    ns(delays[0]),
                    ns(delays[1]),
                    Integer.parseInt(words[from + 3]),
                    Integer.parseInt(words[from + 5]),
                    Integer.parseInt(words[from + 7]),
                    Integer.parseInt(words[from + 9]),
                    Long.parseLong(words[from + 11]));
        }

        private NodeId node(final String word) {
            final NodeId node = NodeId.of(Long.parseLong(word));
            require(node.unsigned() <= nodes, "node " + node + " is not among the " + nodes + " nodes");
            return node;
        }

        private NodeSet nodes(final String words) {
            return words.equals("-")
                    ? NodeSet.EMPTY
                    : NodeSet.copyOf(
                            Arrays.stream(words.split(",", -1)).map(this::node).toList());
        }

        private static long ns(final String seconds) {
            // BigDecimal also accepts exponents, and would expand them to integers of a million digits.
            if (!SECONDS.matcher(seconds).matches()) {
                throw new NumberFormatException(seconds + " is not a decimal number of seconds");
            }
            return new BigDecimal(seconds).movePointRight(NS_DIGITS).longValueExact();
        }

        private void require(final boolean isRight, final String rule) {
            if (!isRight) {
                throw wrong(rule);
            }
        }

        private ScenarioSyntaxException wrong(final String rule) {
            return new ScenarioSyntaxException(source, line, rule);
        }
    }

    private static String port(final PortConditions port) {
        return "rate " + port.bytesPerSecond() + " packets " + port.packetsPerSecond()
                + (port.isPolicer() ? " burst " : " queue ") + port.queueBytes() + " cross "
                + port.crossTrafficPercent() + " loss " + port.lossPerMille();
    }

    private static PortConditions port(final String[] words) {
        if (!String.join(" ", words[3], words[5], words[7], words[9], words[11])
                .matches("rate packets (queue|burst) cross loss")) {
            throw new IllegalArgumentException(
                    "a port needs rate, packets, queue or burst, cross and loss, in this order");
        }
        return new PortConditions(
                Long.parseLong(words[4]),
                Integer.parseInt(words[6]),
                Integer.parseInt(words[8]),
                words[7].equals("burst"),
                Integer.parseInt(words[10]),
                Integer.parseInt(words[12]));
    }
}
