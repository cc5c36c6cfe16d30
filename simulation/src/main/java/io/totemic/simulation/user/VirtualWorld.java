/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.simulation.seams.Seams;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The clocks, random numbers, threads and console that code finds in one run. */
final class VirtualWorld extends Seams {

    /** Looking at the stack is slow, and a class that is initialised draws early in a step. */
    private static final int DRAWS_CHECKED = 8;

    private static final long MIX = 0x9E37_79B9_7F4A_7C15L;
    private static final int LINE_BYTES_MAX = 4_096;

    /** What Totemic logs below a warning would bury the user's lines, and the timeline has the rings anyway. */
    private static final Pattern ROUTINE = Pattern.compile("\\b(TRACE|DEBUG|INFO)\\b.*\\btotemic\\.[A-Z]{2}");

    /** Mockito's {@code timeout} and {@code after} fail many times before they pass. */
    private static final String VERIFYING_AGAIN = "org.mockito.internal.verification.VerificationOverTimeImpl";

    private final UserCode code;
    private final Loop loop;
    private final Strands strands;
    private final Pools pools;
    private final long seed;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private Function<Owner, Instant> timeOfDay = owner -> Instant.EPOCH;
    private SplittableRandom random;
    private long randomStep = -1;
    private int draws;

    VirtualWorld(final UserCode code, final Loop loop, final long seed) {
        this.code = code;
        this.loop = loop;
        this.seed = seed;
        strands = code.strands;
        pools = new Pools(strands, code.findings());
    }

    void begin() {
        open();
        Console.divert();
    }

    void end() {
        close();
        Console.restore();
    }

    void tellTimeBy(final Function<Owner, Instant> clocks) {
        timeOfDay = clocks;
    }

    /** Takes output into the timeline, unless the test method itself prints. */
    boolean print(final byte[] bytes, final int offset, final int length) {
        if (code.isInTestMethod() && Frames.callers().stream().noneMatch(Frames::isProduct)) {
            return false;
        }
        for (int i = offset; i < offset + length; i++) {
            if (bytes[i] == '\n') {
                final String text = line.toString(Charset.defaultCharset()).stripTrailing();
                line.reset();
                if (!ROUTINE.matcher(text).find()) {
                    code.log().add(strands.current().context.owner(), RunLog.Kind.OUTPUT, text);
                }
            } else if (line.size() < LINE_BYTES_MAX) {
                line.write(bytes[i]);
            }
        }
        return true;
    }

    @Override
    protected long elapsedNs() {
        return loop.nowNs();
    }

    @Override
    protected Instant timeOfDay() {
        return timeOfDay.apply(strands.current().context.owner());
    }

    @Override
    protected Long draw() {
        final boolean isEarly = randomStep != loop.steps() || draws < DRAWS_CHECKED;
        return isEarly && Frames.isInitialising() ? null : Long.valueOf(drawInRun());
    }

    /** Each step has numbers of its own, so a cache that draws only in the first run of a JVM disturbs no other. */
    @Override
    protected long drawInRun() {
        if (randomStep != loop.steps()) {
            randomStep = loop.steps();
            random = new SplittableRandom(new SplittableRandom(seed * MIX + randomStep).nextLong());
            draws = 0;
        }
        draws++;
        return random.nextLong();
    }

    /** Names of temporary files must differ between runs, and TLS draws as often as its partner makes it. */
    @Override
    protected boolean drawsSecurely() {
        return !Frames.isInitialising() && !Frames.isCalledByJdk();
    }

    @Override
    protected boolean onPark(final Object blocker, final long timeoutNs) {
        return code.waits.park(blocker, timeoutNs);
    }

    @Override
    protected void onSleep(final long durationNs) throws InterruptedException {
        code.waits.sleep(durationNs);
    }

    @Override
    protected void onWait(final Object monitor, final long timeoutNs) throws InterruptedException {
        code.monitors.await(monitor, timeoutNs);
    }

    @Override
    protected boolean onNotify(final Object monitor, final boolean isForAll) {
        return code.monitors.signal(monitor, isForAll);
    }

    @Override
    protected void onEntered(final Object monitor) {
        strands.onEntered(monitor);
    }

    @Override
    protected boolean onJoin(final Thread thread, final long timeoutNs) throws InterruptedException {
        return code.waits.join(thread, timeoutNs);
    }

    @Override
    protected void onUnpark(final Thread thread) {
        final Strand strand = strands.of(thread);
        if (strand != null) {
            strands.unpark(strand);
        }
    }

    @Override
    protected boolean onInterrupt(final Thread thread) {
        final Strand strand = strands.of(thread);
        if (strand == null || strand == strands.current() || strand.isOver || strand.isLost) {
            return false;
        }
        strands.interrupt(strand);
        return true;
    }

    @Override
    protected void onStart(final Thread thread) {
        if (strands.of(thread) == null) {
            pools.onStart(thread);
        }
    }

    @Override
    protected void onRun() {
        strands.onRun();
    }

    @Override
    protected void onExit() {
        strands.onExit();
    }

    @Override
    protected void onPoolCreated(final Object pool) {
        pools.onCreated(pool);
    }

    @Override
    protected void onPoolUsed(final Object pool) {
        pools.onUsed(pool);
    }

    @Override
    protected boolean isInitialising() {
        return Frames.isInitialising();
    }

    @Override
    protected void onRequest() {
        throw code.findings()
                .refuse(strands.current() + " sends a request with HttpClient, whose threads are not simulated. Put"
                        + " the call behind an interface and give the test a fake, or use LocalCluster");
    }

    @Override
    protected void onOpened(final AutoCloseable handle) {
        code.handles().onOpened(handle);
    }

    @Override
    protected void onPrepare(final String sql) {
        code.databases.onPrepare(sql);
    }

    @Override
    protected void onPrepared(final Object statement) {
        code.databases.onPrepared(statement);
    }

    @Override
    protected void onDatabaseCall(final Object target, final String sql) {
        code.databases.onCall(target, sql);
    }

    @Override
    protected void onDatabaseAnswer(final Throwable failure) {
        if (code.databases.onAnswer(failure) && failure == null) {
            code.aim.onReturn();
        }
    }

    @Override
    protected void onActorCreated(final Object actor) {
        code.actors.onCreated(actor, strands.current().context);
    }

    @Override
    protected Runnable later(final long delayNs, final Runnable task) {
        final Runnable owned = code.task(task, null, true);
        if (delayNs > 0) {
            return loop.after(Math.min(delayNs, FOR_EVER / 2), owned);
        }
        loop.execute(owned);
        return () -> {};
    }

    @Override
    protected void onReturn() {
        code.aim.onReturn();
        code.waits.onReturn();
    }

    @Override
    protected void onThrowable(final Throwable created) {
        if (Exceptions.isAssertion(created)) {
            if (!code.isInTestMethod() && !Frames.callers().contains(VERIFYING_AGAIN)) {
                code.exceptions.onAssertion(strands.current(), created);
            }
        } else if (created instanceof IllegalStateException
                || Frames.isTotemic(created.getClass().getName())) {
            code.waits.onCallFailed();
        }
    }

    @Override
    protected void onResult(final Object holder, final Object result) {
        if (!(holder instanceof FutureTask<?> task && (task.isCancelled() || isInterruption(result)))) {
            code.exceptions.onResult(strands.current(), holder, result);
        }
    }

    /** A task that {@code shutdownNow} has interrupted was asked to end. */
    private static boolean isInterruption(final Object result) {
        return result instanceof InterruptedException
                || (result instanceof Throwable thrown && thrown.getCause() instanceof InterruptedException);
    }

    @Override
    protected void onLook(final Object holder) {
        code.exceptions.onLook(holder);
    }

    @Override
    protected void onCallback(final Object callback, final Object result) {
        code.exceptions.onCallback(callback, result);
    }
}
