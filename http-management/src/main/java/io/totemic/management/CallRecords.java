/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.calls.Outcome;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LimitCall;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.journal.ServiceMeter;
import io.totemic.log.LogLimit;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Reason;
import io.totemic.protocol.Shown;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.slf4j.Logger;

/**
 * Tells operators of the calls of clients. All calls are counted and timed. Refusals and calls that destroy data are
 * also logged with their caller, but never with a token, a session, a key or a value. Safe from any thread.
 */
final class CallRecords {
    private static final Logger LOG = NodeLoggers.get("totemic.CLIENT");
    private static final int REFUSALS_A_MINUTE_MAX = 10;
    private static final int DESTRUCTIONS_A_MINUTE_MAX = 100;
    private static final int TEXT_CHARS_MAX = 300;

    /** Who has sent a request. The rights are empty without a token that this node admits. */
    record Caller(String address, Optional<Rights> rights) {
        @Override
        public String toString() {
            return address
                    + rights.map(Rights::name)
                            .map(name -> name.isEmpty() ? " with a token without limits" : " with the token " + name)
                            .orElse("");
        }
    }

    private record Lines(LogLimit refusals, LogLimit destructions) {}

    private final ServiceMeter meter;

    /** By the name of the token, so that one tenant cannot keep the lines about another out of the log. */
    private final Map<Optional<String>, Lines> limits = new ConcurrentHashMap<>();

    CallRecords(final ServiceMeter meter) {
        this.meter = meter;
    }

    /** A request was refused before any of its calls was made. */
    void onRefused(final Caller caller, final StatusCode status) {
        onRefused(caller, status, reasonOf(status));
    }

    /** The same for a reason that the status does not tell. */
    void onRefused(final Caller caller, final StatusCode status, final String reason) {
        meter.onRefused(status.intValue());
        // Behind a balancer, this is how a client finds its node.
        if (!status.equals(StatusCodes.MISDIRECTED_REQUEST)) {
            warn(caller, "Refused a request from " + caller + ": " + reason);
        }
    }

    /** The sentence for the client may quote its request, so the log gets another one. */
    private static String reasonOf(final StatusCode status) {
        if (status.equals(StatusCodes.UNAUTHORIZED)) {
            return "its token is not in the --client-token-file";
        }
        return status.equals(StatusCodes.FORBIDDEN)
                ? "clients need a node with a --client-token-file, and HTTPS if they are on another host"
                : "status " + status.intValue() + ", " + status.reason();
    }

    /** The calls of one request were answered. Each counts with the time of the request, as its client sees it. */
    void onAnswered(final Caller caller, final List<Call> calls, final List<Answer> answers, final long tookNs) {
        final boolean mayWait = calls.stream().anyMatch(CallRecords::isMeantToWait);
        for (int i = 0; i < calls.size(); i++) {
            final String name = Gateway.CALLS.nameOf(calls.get(i));
            final Outcome outcome = outcomeOf(answers.get(i));
            meter.onCall(name, outcome, tookNs, mayWait);
            if (answers.get(i) instanceof Answer.NotDone refusal
                    && (outcome == Outcome.NOT_ALLOWED || outcome == Outcome.FULL)) {
                warn(caller, "Refused " + name + " from " + caller + ": " + shown(withoutKey(calls.get(i), refusal)));
            } else if (calls.get(i) instanceof Call.ToState call
                    && (call instanceof LimitCall.SetLimits || Rights.destroys(call))
                    && (outcome == Outcome.DONE || outcome == Outcome.UNKNOWN)) {
                logDestruction(caller, call, outcome);
            }
        }
    }

    /** A program may lock by the name of a customer, or by a secret. */
    private static String withoutKey(final Call call, final Answer.NotDone refusal) {
        return call instanceof LockCall.Acquire acquire && acquire.key() != null && refusal.reason() != Reason.FULL
                ? "it has no right to the key of this lock"
                : refusal.explanation();
    }

    private void logDestruction(final Caller caller, final Call.ToState call, final Outcome outcome) {
        final String state = shown(call.state().toString());
        final String deed = call instanceof LimitCall.SetLimits set
                ? "set the limits of " + state + " to bytes=" + Objects.toString(set.bytes(), "kept") + " events="
                        + Objects.toString(set.events(), "kept") + " ageSeconds="
                        + Objects.toString(set.ageSeconds(), "kept")
                : "destroyed " + state;
        limitsOf(caller)
                .destructions
                .admit("The client at " + caller + (outcome == Outcome.DONE ? " has " : " may have ") + deed)
                .ifPresent(LOG::info);
    }

    private void warn(final Caller caller, final String line) {
        limitsOf(caller).refusals.admit(line).ifPresent(LOG::warn);
    }

    private Lines limitsOf(final Caller caller) {
        return limits.computeIfAbsent(
                caller.rights.map(Rights::name),
                name -> new Lines(
                        new LogLimit(REFUSALS_A_MINUTE_MAX, System::nanoTime),
                        new LogLimit(DESTRUCTIONS_A_MINUTE_MAX, System::nanoTime)));
    }

    private static String shown(final String text) {
        return Shown.text(Shown.beginning(text, TEXT_CHARS_MAX));
    }

    private static boolean isMeantToWait(final Call call) {
        return ClientRoutes.waitsForNews(call)
                || call instanceof MapCall.Reserve
                || (call instanceof MapCall.Read read && read.turnMs() != null);
    }

    static Outcome outcomeOf(final Answer answer) {
        if (answer instanceof Answer.NotDone notDone) {
            return notDone.reason() == Reason.REFUSED
                            && Refusal.NOT_ALLOWED.name().equals(notDone.code())
                    ? Outcome.NOT_ALLOWED
                    : Outcome.of(notDone.reason());
        }
        if (answer instanceof Answer.SessionEnded) {
            return Outcome.SESSION_ENDED;
        }
        return answer instanceof Answer.Unmet
                        || answer instanceof Answer.RangeChanged
                        || answer instanceof Answer.StaleToken
                ? Outcome.UNMET
                : Outcome.DONE;
    }
}
