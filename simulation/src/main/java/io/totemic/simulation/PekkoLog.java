/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.annotation.InternalApi;
import io.totemic.simulation.user.RunLog;
import io.totemic.simulation.user.UserCode;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.FunctionRef;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingFilter;
import scala.runtime.BoxedUnit;

/**
 * Takes what classic actors and streams log into the timeline, in the step in which they log it. Pekko instantiates
 * this class by its name, as the filter that lets these events be published although no logger listens.
 */
@InternalApi
public final class PekkoLog implements LoggingFilter {

    /** Called by Pekko. */
    public PekkoLog(final ActorSystem.Settings settings, final EventStream events) {}

    static void listen(final org.apache.pekko.actor.typed.ActorSystem<?> typed, final UserCode code) {
        final ExtendedActorSystem system = (ExtendedActorSystem) typed.classicSystem();
        final FunctionRef listener =
                new FunctionRef(system.provider().tempPath(), system.provider(), system, (sender, event) -> {
                    onEvent((Logging.LogEvent) event, code);
                    return BoxedUnit.UNIT;
                });
        system.eventStream().subscribe(listener, Logging.LogEvent.class);
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private static void onEvent(final Logging.LogEvent event, final UserCode code) {
        final Throwable cause =
                event instanceof Logging.Error error && error.cause() != Logging.noCause() ? error.cause() : null;
        if (cause != null && isOfTask()) {
            code.thrown(code.owner(), "a task", cause);
        } else if (!(event instanceof Logging.Debug)) {
            code.log()
                    .add(code.owner(), RunLog.Kind.OUTPUT, event.message() + (cause == null ? "" : " (" + cause + ")"));
        }
    }

    /** Whether a dispatcher is logging what a task or a Scala callback has thrown. */
    private static boolean isOfTask() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(name -> !name.startsWith("org.apache.pekko.event."))
                        .dropWhile(name -> name.startsWith("org.apache.pekko.event.") || name.startsWith("scala."))
                        .findFirst()
                        .filter(publisher -> publisher.startsWith("org.apache.pekko.dispatch."))
                        .isPresent());
    }

    @Override
    public boolean isErrorEnabled(final Class<?> logClass, final String logSource) {
        return true;
    }

    @Override
    public boolean isWarningEnabled(final Class<?> logClass, final String logSource) {
        return true;
    }

    @Override
    public boolean isInfoEnabled(final Class<?> logClass, final String logSource) {
        return true;
    }

    @Override
    public boolean isDebugEnabled(final Class<?> logClass, final String logSource) {
        return false;
    }
}
