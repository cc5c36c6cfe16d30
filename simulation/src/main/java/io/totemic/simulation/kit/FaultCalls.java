/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Writes actions as the calls of {@link SimulatedCluster} that apply them. */
final class FaultCalls {

    private static final long MS = 1_000_000L;

    private FaultCalls() {}

    /** Such as {@code crash(2)}. */
    static String of(final Action action) {
        if (action instanceof Action.Start start) {
            return call("start", start.node().value());
        } else if (action instanceof Action.Crash crash) {
            return call("crash", crash.node().value());
        } else if (action instanceof Action.Leave leave) {
            return call("leaveAtOnce", leave.node().value());
        } else if (action instanceof Action.Pause pause) {
            return call("pause", pause.node().value(), Duration.ofNanos(pause.durationNs()));
        } else if (action instanceof Action.AwaitCalls await) {
            return call("runToCall", await.node().value(), await.calls(), InjectedFaults.AIM_WITHIN);
        } else if (action instanceof Action.Slow slow) {
            return call("slow", slow.node().value(), slow.factor());
        } else if (action instanceof Action.LoseDisk lose) {
            return call("loseDisk", lose.node().value());
        } else if (action instanceof Action.Partition partition) {
            return call("partition", partition.parts().toArray());
        } else if (action instanceof Action.Join) {
            return call("join");
        } else if (action instanceof Action.Cut cut) {
            return call("cut", cut.from(), cut.to());
        } else if (action instanceof Action.Mend mend) {
            return call("mend", mend.from(), mend.to());
        } else if (action instanceof Action.Restore restore) {
            return call("restore", restore.from(), restore.to());
        } else if (action instanceof Action.Congest congest) {
            return call("congest", congest.node().value(), congest.port());
        } else if (action instanceof Action.Degrade degrade
                && degrade.streams().equals(List.of(FrameStream.values()))) {
            return call("degrade", degrade.from(), degrade.to(), degrade.conditions());
        }
        return call("act", action);
    }

    static String call(final String method, final Object... arguments) {
        return method
                + Arrays.stream(arguments).map(FaultCalls::expression).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String expression(final Object value) {
        if (value instanceof Duration time) {
            return time.toNanos() % MS == 0
                    ? "Duration.ofMillis(" + time.toMillis() + ")"
                    : "Duration.ofNanos(" + time.toNanos() + "L)";
        } else if (value instanceof NodeSet nodes) {
            return call("nodes", nodes.asList().stream().map(NodeId::value).toArray());
        } else if (value instanceof NodeId node) {
            return call("NodeId.of", node.value());
        } else if (value instanceof List<?> list) {
            return call("List.of", list.toArray());
        } else if (value instanceof Level level) {
            return Level.class.getName() + "." + level.name();
        } else if (value instanceof Enum<?> constant) {
            return nameOf(constant.getDeclaringClass()) + "." + constant.name();
        } else if (LinkConditions.ROUGH.equals(value)) {
            return "LinkConditions.ROUGH";
        } else if (value instanceof Record record) {
            return call(
                    "new " + nameOf(record.getClass()),
                    Arrays.stream(record.getClass().getRecordComponents())
                            .map(part -> read(part, record))
                            .toArray());
        }
        return value instanceof Long ? value + "L" : String.valueOf(value);
    }

    private static String nameOf(final Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    private static Object read(final RecordComponent part, final Record record) {
        try {
            return part.getAccessor().invoke(record);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
