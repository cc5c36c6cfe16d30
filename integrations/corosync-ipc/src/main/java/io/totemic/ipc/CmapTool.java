/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapStore;
import io.totemic.cmap.core.CmapValue;
import io.totemic.cmap.core.WritableKeys;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.CmapMessages;
import io.totemic.ipc.core.tool.CmapInput;
import io.totemic.ipc.core.tool.CmapReport;
import io.totemic.ipc.core.tool.CmapRequest;
import io.totemic.ipc.core.tool.ToolAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Answers calls of {@code corosync-cmapctl}. */
final class CmapTool implements Tool {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ActorRef<Cmap.Command> cmap;
    private final Scheduler scheduler;

    CmapTool(final ActorRef<Cmap.Command> cmap, final Scheduler scheduler) {
        this.cmap = cmap;
        this.scheduler = scheduler;
    }

    /** The map that a call is about. */
    static Cmap.Name map(final CmapRequest.Call call) {
        return call.isStatistics() ? Cmap.Name.STATISTICS : Cmap.Name.CONFIGURATION;
    }

    @Override
    public CompletionStage<ToolAnswer> answer(final List<String> arguments) {
        final CmapRequest request = CmapRequest.parse(arguments);
        if (request instanceof CmapRequest.Answered answered) {
            return CompletableFuture.completedFuture(answered.answer());
        }
        final CmapRequest.Call call = (CmapRequest.Call) request;
        if (call.isForClient()) {
            return null;
        }
        final List<String> operands = call.operands();
        return switch (call.action()) {
            case SET -> set(call);
            // Corosync reports nothing if it cannot clear its counters.
            case CLEAR ->
                change(replyTo -> new Cmap.Set(map(call), operands.get(0), CmapValue.string(""), replyTo))
                        .thenApply(done -> ToolAnswer.of(""));
            case DELETE ->
                delete(call, operands, true)
                        .thenApply(errors -> errors.isEmpty() ? ToolAnswer.of("") : ToolAnswer.failed(errors));
            case DELETE_PREFIX -> deleteBelow(call, operands).thenApply(errors -> new ToolAnswer("", errors, 0));
            default -> list(call, "").thenApply(keys -> CmapReport.of(keys.values(), call));
        };
    }

    @Override
    public Behavior<CmapWatch.Command> watch(final List<String> arguments, final Consumer<ToolAnswer> printer) {
        return CmapRequest.parse(arguments) instanceof CmapRequest.Call call && call.isForTracking()
                ? CmapWatch.create(cmap, call, printer)
                : null;
    }

    private CompletionStage<ToolAnswer> set(final CmapRequest.Call call) {
        if (call.operands().size() < 3) {
            return CompletableFuture.completedFuture(ToolAnswer.failed("At least 3 parameters are expected for set\n"));
        }
        final String key = call.operands().get(0);
        final CmapInput input =
                CmapInput.of(call.operands().get(1), call.operands().get(2));
        if (!input.mistake().isEmpty()) {
            return CompletableFuture.completedFuture(ToolAnswer.failed(input.mistake()));
        }
        return (input.value() == null
                        ? CompletableFuture.completedFuture(ClientError.INVALID_PARAM)
                        : change(replyTo -> new Cmap.Set(map(call), key, input.value(), replyTo)))
                .thenApply(result -> result == ClientError.OK
                        ? ToolAnswer.of("")
                        : ToolAnswer.failed(
                                "Failed to set key " + key + ". Error CS_ERR_" + result + "\n" + remedy(key, result)));
    }

    /** For the settings that Corosync would have accepted. */
    private static String remedy(final String key, final ClientError result) {
        if (result != ClientError.ACCESS || CmapStore.isReadOnly(key) || !WritableKeys.isSetting(key)) {
            return "";
        }
        return key.equals("quorum.expected_votes")
                ? "Use corosync-quorumtool -e\n"
                : "Change it in corosync.conf on all hosts, and run corosync-cfgtool -R\n";
    }

    private CompletionStage<String> deleteBelow(final CmapRequest.Call call, final List<String> prefixes) {
        if (prefixes.isEmpty()) {
            return CompletableFuture.completedFuture("");
        }
        return list(call, prefixes.get(0))
                .thenCompose(keys -> delete(call, List.copyOf(keys.values().keySet()), false))
                .thenCombine(deleteBelow(call, prefixes.subList(1, prefixes.size())), String::concat);
    }

    /** Deletes keys one after the other. Completes with what went wrong. */
    private CompletionStage<String> delete(
            final CmapRequest.Call call, final List<String> keys, final boolean isUntilFailure) {
        if (keys.isEmpty()) {
            return CompletableFuture.completedFuture("");
        }
        final String key = keys.get(0);
        return change(replyTo -> new Cmap.Delete(map(call), key, replyTo)).thenCompose(result -> {
            final String error =
                    result == ClientError.OK ? "" : "Can't delete key " + key + ". Error CS_ERR_" + result + "\n";
            return isUntilFailure && !error.isEmpty()
                    ? CompletableFuture.completedFuture(error)
                    : delete(call, keys.subList(1, keys.size()), isUntilFailure).thenApply(error::concat);
        });
    }

    private CompletionStage<Cmap.Listed> list(final CmapRequest.Call call, final String prefix) {
        return ask(replyTo -> new Cmap.List(map(call), prefix, replyTo)).thenApply(Cmap.Listed.class::cast);
    }

    private CompletionStage<ClientError> change(final Function<ActorRef<Cmap.Answer>, Cmap.Command> request) {
        return ask(request)
                .thenApply(answer ->
                        answer instanceof Cmap.Refused refused ? CmapMessages.errorOf(refused.why()) : ClientError.OK);
    }

    private CompletionStage<Cmap.Answer> ask(final Function<ActorRef<Cmap.Answer>, Cmap.Command> request) {
        return AskPattern.ask(cmap, request::apply, TIMEOUT, scheduler);
    }
}
