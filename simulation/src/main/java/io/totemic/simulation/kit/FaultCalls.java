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
        return switch (action) {
            case Action.Start start -> call("start", start.node().value());
            case Action.Crash crash -> call("crash", crash.node().value());
            case Action.Leave leave -> call("leaveAtOnce", leave.node().value());
            case Action.Pause pause -> call("pause", pause.node().value(), Duration.ofNanos(pause.durationNs()));
            case Action.Await aim
            when aim.isCall() -> call("stallAfterCall", aim.node().value(), aim.name(), aim.times());
            case Action.Await aim when aim.isRestOfInstant() -> call("runFor", Duration.ZERO);
            case Action.Await aim ->
                call("runToStep", aim.node().value(), aim.name(), aim.times(), FaultScript.AIM_WITHIN);
            case Action.Kill kill -> call("kill", kill.node().value());
            case Action.HandOver leave -> call("leave", leave.node().value());
            case Action.Deploy deploy ->
                call(deploy.isNew() ? "deploy" : "rollBack", deploy.node().value());
            case Action.Slow slow -> call("slow", slow.node().value(), slow.factor());
            case Action.LoseDisk lose -> call("loseDisk", lose.node().value());
            case Action.Partition partition ->
                call("partition", partition.parts().toArray());
            case Action.Join _ -> call("join");
            case Action.Cut cut -> call("cut", cut.from(), cut.to());
            case Action.Mend mend -> call("mend", mend.from(), mend.to());
            case Action.Restore restore -> call("restore", restore.from(), restore.to());
            case Action.Congest congest -> call("congest", congest.node().value(), congest.port());
            case Action.Degrade degrade
            when degrade.streams().equals(List.of(FrameStream.values())) ->
                call("degrade", degrade.from(), degrade.to(), degrade.conditions());
            default -> call("act", action);
        };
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
        } else if (value instanceof String text) {
            return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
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
