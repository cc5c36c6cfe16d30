/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.ByteGroup;
import io.totemic.aeron.AeronLinks;
import io.totemic.aeron.LinkCounters;
import io.totemic.config.ClusterConfig;
import io.totemic.config.IdleStrategy;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.node.NodeTrace;
import io.totemic.daemon.node.RunningNode;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.management.ManagementSettings;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.NodeServices;
import io.totemic.storage.StateDirectory;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.totem.link.Links;
import io.totemic.totem.loop.RingLoop;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A node with one member of a group, which takes commands and reports. Ends as {@code totemic node} does when the node
 * has failed, and when its standard input ends.
 *
 * <p>The scenarios {@code upgrade} and {@code too-old} start members of releases: the options, and the lines about
 * JOINED, GROUP, WRITE, STOP, REPORT, SEGMENT and FAULT, must stay as they are.
 */
@Command(name = "member", hidden = true, description = "A child of a scenario.")
public final class MemberCommand implements Callable<Integer> {

    private static final String GROUP = "bench";
    private static final long VIEW_LIMIT_S = 10;

    @Option(names = "--config", required = true, description = "The configuration.")
    private Path configFile;

    @Option(names = "--node-id", required = true, description = "Which node.")
    private int nodeId;

    @Option(names = "--http", required = true, description = "Where HTTP is served.")
    private String http;

    @Option(names = "--trace", description = "File for what happens on its ring and in the group.")
    private Path traceFile;

    @Option(names = "--fill-heap-every", defaultValue = "0", description = "In ms; 0 for never.")
    private long fillHeapEveryMs;

    private final AtomicLong ownDelivered = new AtomicLong();
    private final ExecutorService listening = Child.listenerThread();
    private SequenceRecorder recorder;
    private RotationLinks rotation;
    private LossyLinks lossy;
    private FrameRecorder frames;
    private LinkCounters counters;
    private RunningNode node;
    private RingLoop loop;
    private ByteGroup group;
    private SequenceWriter writer;
    private ActorRef<Object> churn;
    private StreamedMember streamed;

    @Override
    public Integer call() throws Exception {
        final ClusterConfig config = ClusterConfig.load(configFile);
        NodeLogging.configure(config.logging(), System.err);
        final NodeId self = NodeId.of(nodeId);
        final NodeTrace trace = NodeTrace.open(traceFile, self, config);
        final FlightRecorder flightRecorder = FlightRecorder.start(
                StateDirectory.of(config, self), self, config.totem().clusterName());
        NodeLogging.record(flightRecorder);
        node = RunningNode.start(
                configFile,
                self,
                ManagementSettings.parse(http),
                Instrumentation.NONE.aroundLinks(this::around).withProbe(trace.probeWith(flightRecorder)));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(node, trace, flightRecorder), "trace-end"));
        loop = RingLoop.of(node.system());
        recorder = new SequenceRecorder(nodeId, ownDelivered);
        group = node.totemic()
                .joinBytes(GROUP, recorder, listening, 0)
                .toCompletableFuture()
                .get();
        Child.report("JOINED");
        final Thread commands = new Thread(this::obey, "commands");
        commands.setDaemon(true);
        commands.start();
        if (fillHeapEveryMs > 0) {
            HeapFiller.start(fillHeapEveryMs);
        }
        node.awaitEnd();
        return 0;
    }

    /** The checkers know all of a trace only if it has an end. */
    private static void end(final RunningNode node, final NodeTrace trace, final FlightRecorder flightRecorder) {
        node.stop();
        trace.close();
        flightRecorder.close();
    }

    private Links around(final Links links) {
        if (links instanceof AeronLinks aeron) {
            counters = aeron.counters();
        }
        frames = new FrameRecorder(links);
        lossy = new LossyLinks(frames);
        rotation = new RotationLinks(lossy);
        return rotation;
    }

    private void obey() {
        try {
            Child.obey(this::execute);
        } catch (final Exception failure) {
            node.system().log().error("A command of the parent failed", failure);
        }
        node.stop();
    }

    private void execute(final String[] words) throws Exception {
        switch (words[0]) {
            case "WRITE" -> {
                writer = new SequenceWriter(
                        group, ownDelivered, number(words[1]), number(words[2]), Guarantee.valueOf(words[3]));
                writer.start();
            }
            case "STOP" -> Child.report("SENT " + writer.end());
            case "REPORT" -> listening.execute(recorder::report);
            case "ONE" ->
                SequenceWriter.send(
                        group,
                        SequenceWriter.message(SequenceWriter.SINGLE, 0, System.nanoTime(), number(words[1])),
                        Guarantee.AGREED);
            case "FLOOD" -> Flood.start(node.system(), group, number(words[1]));
            case "MEASURE" -> listening.execute(recorder::measure);
            case "END-MEASURE" -> listening.execute(recorder::endMeasure);
            case "BEGIN" -> loop.execute(rotation::begin);
            case "END" -> loop.execute(() -> Child.report("ROTATION " + Histograms.word(rotation.end())));
            case "IDLE" -> loop.execute(() -> loop.idle(IdleStrategy.of(words[1])));
            case "LOSE" ->
                loop.execute(
                        () -> lossy.lose(Double.parseDouble(words[1]), Long.parseLong(words[2]), number(words[3])));
            case "RECORD" -> loop.execute(frames::begin);
            case "END-RECORD" -> {
                final Path file = Path.of(words[1]);
                loop.execute(() -> Child.report("RECORDED " + frames.end(file)));
            }
            case "COUNTERS" ->
                Child.report("COUNTERS " + lossy.lostFrames() + " "
                        + loop.counters().parks() + " " + counters.get(LinkCounters.Counter.MALFORMED_DATAGRAMS));
            case "EXPECTED" -> node.totemic().quorum().setExpectedVotes(number(words[1]));
            case "RELOAD" ->
                Child.report(
                        "RELOADED " + described(NodeServices.of(node.totemic()).reload()));
            case "CHURN" ->
                churn = node.system()
                        .systemActorOf(
                                GroupChurn.create(
                                        node.totemic(),
                                        number(words[1]),
                                        number(words[2]),
                                        new SplittableRandom(Long.parseLong(words[3]))),
                                "churn",
                                Props.empty());
            case "END-CHURN" -> churn.tell(new GroupChurn.End());
            case "JOIN" -> node.totemic().joinBytes(words[1], events -> {}, listening, 0);
            case "GROUPS" -> reportGroups();
            case "STREAM" -> streamed = new StreamedMember(node.totemic(), node.system());
            case "STREAM-WRITE" -> streamed.write(number(words[1]));
            case "STREAM-STOP" -> streamed.stopWriting();
            case "STALL" -> streamed.stall();
            case "RESUME" -> streamed.resume();
            case "TAKEN" -> streamed.report();
            default -> throw Child.unknown(words);
        }
    }

    private static String described(final CompletionStage<ReloadResult> reload) throws Exception {
        final ReloadResult result = reload.toCompletableFuture().get(VIEW_LIMIT_S * 2, TimeUnit.SECONDS);
        return result instanceof ReloadResult.Refused refused
                ? "Refused " + String.join("; ", refused.reasons())
                : result.toString();
    }

    private static int number(final String word) {
        return Integer.parseInt(word);
    }

    private void reportGroups() throws Exception {
        Child.report("GROUPS "
                + node.totemic().groups().toCompletableFuture().get(VIEW_LIMIT_S, TimeUnit.SECONDS).entrySet().stream()
                        .map(each -> each.getKey() + "="
                                + each.getValue().stream()
                                        .map(GroupMember::toString)
                                        .collect(Collectors.joining(",")))
                        .collect(Collectors.joining(";")));
    }
}
