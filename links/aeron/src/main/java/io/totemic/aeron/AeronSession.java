/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.reports.LossReportUtil;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FragmentHandler;
import io.totemic.protocol.SteadyClock;
import io.totemic.totem.link.BufferSpaceException;
import io.totemic.totem.link.SharedFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * One instance of driver and client with their streams. If either fails, the session is closed and another one is
 * opened.
 *
 * <p>Has no thread of its own: driver and client run only in {@link #drive()}.
 */
final class AeronSession implements AutoCloseable {

    static final int DATA_STREAM = 1;
    /** Tokens and control frames, from each node to every other. */
    static final int PEER_STREAM = 2;

    private static final int EVENTS_PER_DRIVE = 256;
    private static final int MEBIBYTE = 1024 * 1024;
    private static final long START_LIMIT_NS = TimeUnit.SECONDS.toNanos(10);
    // The client must survive any pause of the process, because the ring has its own timeouts. So these are hours, in
    // the order that Aeron demands.
    private static final long CLIENT_LIVENESS_NS = TimeUnit.HOURS.toNanos(1);
    private static final long UNBLOCK_NS = TimeUnit.HOURS.toNanos(2);
    private static final long IMAGE_LIVENESS_NS = TimeUnit.MILLISECONDS.toNanos(1000);
    private static final long CONNECTION_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(800);
    private static final long TIMER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Optional<LogHooks> HOOKS = LogHooks.find();

    private final LogReserve logs;
    private final LinkErrorLog errors;
    private final MediaDriver driver;
    private final Aeron aeron;
    private final DriverAgents agents;
    private final AgentInvoker clientInvoker;
    private final OutgoingStream data;
    private final LinkPort port;
    private OutgoingStream[] toPeers = {};
    private final IncomingStream dataIn;
    private final IncomingStream fromPeers;
    private final AtomicCounter overruns;
    private final OverrunWatch overrunWatch = new OverrunWatch(System.nanoTime());
    private boolean isAllOpen;

    private AeronSession(
            final AeronLinkSettings settings,
            final LinkPort port,
            final LinkErrorLog errors,
            final LogReserve logs,
            final MediaDriver driver,
            final Aeron aeron) {
        this.logs = logs;
        this.errors = errors;
        this.driver = driver;
        this.aeron = aeron;
        this.agents = new DriverAgents(driver.sharedAgentInvoker(), errors);
        this.clientInvoker = aeron.conductorAgentInvoker();
        final ChannelNames names = new ChannelNames(settings);
        this.fromPeers = new IncomingStream(aeron, names.incoming(), PEER_STREAM);
        this.dataIn = new IncomingStream(aeron, names.incoming(), DATA_STREAM);
        this.data = new OutgoingStream(
                aeron,
                names.outgoingData(),
                DATA_STREAM,
                () -> port.newSession(DATA_STREAM, LinkPort.EVERYONE),
                port::datagramBytes);
        this.port = port;
        overruns = driver.context().systemCounters().get(SystemCounterDescriptor.FLOW_CONTROL_OVER_RUNS);
        change(settings);
        logs.keepFor(peer -> toPeer(peer) != null);
    }

    /**
     * The nodelist has changed: opens streams to new peers and closes those to removed ones, without waiting. If tokens
     * may now be longer than the streams carry, all are opened again.
     */
    void change(final AeronLinkSettings settings) {
        final PeerAddresses addresses = port.addresses();
        final String channel = new ChannelNames(settings).outgoing();
        toPeers = Arrays.copyOf(toPeers, addresses.numbers());
        for (int number = 0; number < toPeers.length; number++) {
            final int peer = number;
            final OutgoingStream before = toPeers[peer];
            if (before != null && !(addresses.isPeer(peer) && before.channel().equals(channel))) {
                before.close();
                toPeers[peer] = null;
            }
            if (addresses.isPeer(peer) && toPeers[peer] == null) {
                toPeers[peer] = new OutgoingStream(
                        aeron, channel, PEER_STREAM, () -> port.newSession(PEER_STREAM, peer), port::datagramBytes);
            }
        }
        isAllOpen = false;
    }

    /** Starts driver and client and opens all streams. Takes some tens of milliseconds. */
    static AeronSession open(
            final AeronLinkSettings settings, final LinkPort port, final LinkErrorLog errors, final Path directory) {
        port.forgetSessions();
        final LogReserve logs = takeLogs(settings, directory);
        MediaDriver driver = null;
        Aeron aeron = null;
        try {
            final MediaDriver.Context ofDriver = driverContext(
                    port, errors, logs, directory, new SteadyClock(System::currentTimeMillis, System::nanoTime));
            final Aeron.Context ofClient = new Aeron.Context();
            HOOKS.ifPresent(hooks -> hooks.install(logs, ofDriver, ofClient));
            driver = MediaDriver.launch(ofDriver);
            fillLossReport(driver);
            aeron = Aeron.connect(clientContext(ofClient, errors, driver));
            if (HOOKS.isPresent()) {
                HOOKS.get().forgetReturned(logs, aeron);
            }
            final AeronSession session = new AeronSession(settings, port, errors, logs, driver, aeron);
            session.awaitOpen();
            return session;
        } catch (final IOException refused) {
            // Aeron throws this too, without declaring it.
            CloseHelper.quietCloseAll(aeron, driver, logs);
            throw lackOfSpace(settings, directory, refused);
        } catch (final RuntimeException | Error failure) {
            CloseHelper.quietCloseAll(aeron, driver, logs);
            throw failure;
        }
    }

    static LogReserve takeLogs(final AeronLinkSettings settings, final Path directory) {
        try {
            SharedFolder.createPrivate(directory);
            // Aeron maps its own files, so a lack of space would be a memory fault. 0 may mean that it is not known.
            final long freeBytes = DriverDirectory.usableBytes(directory);
            if (freeBytes > 0 && freeBytes < settings.neededBytes()) {
                throw new IOException(freeBytes / MEBIBYTE + " MiB are free");
            }
            return new LogReserve(directory.resolve("logs"), settings);
        } catch (final IOException refused) {
            throw lackOfSpace(settings, directory, refused);
        }
    }

    private static BufferSpaceException lackOfSpace(
            final AeronLinkSettings settings, final Path directory, final IOException cause) {
        return new BufferSpaceException(directory.getParent(), settings.neededMebibytes(), cause);
    }

    /** The only file of the driver that it creates without pages. It is still empty. */
    private static void fillLossReport(final MediaDriver driver) throws IOException {
        try (RandomAccessFile report = new RandomAccessFile(LossReportUtil.file(driver.aeronDirectoryName()), "rw")) {
            LogFile.fill(report, report.length());
        }
    }

    private static MediaDriver.Context driverContext(
            final LinkPort port,
            final LinkErrorLog errors,
            final LogReserve logs,
            final Path directory,
            final SteadyClock timeOfDay) {
        final AtomicReference<LinkSendEndpoint> sender = new AtomicReference<>();
        final DriverClock clock = new DriverClock(System::nanoTime);
        return new MediaDriver.Context()
                .nanoClock(clock)
                // Driver and client watch each other by the time of day, so a step of it would end both.
                .epochClock(timeOfDay::steadyMs)
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.INVOKER)
                .asyncExecutorEnabled(false)
                // Aeron follows links when it deletes.
                .dirDeleteOnStart(false)
                .dirDeleteOnShutdown(false)
                .warnIfDirectoryExists(false)
                .errorHandler(errors)
                .conductorBufferLength(MEBIBYTE + RingBufferDescriptor.TRAILER_LENGTH)
                .counterValuesBufferLength(MEBIBYTE)
                .errorBufferLength(4 * MEBIBYTE)
                .lossReportBufferLength(MEBIBYTE)
                .streamSessionLimit(port.sessionIds().limit())
                .lowStorageWarningThreshold(0)
                .publicationTermBufferLength(64 * 1024)
                .ipcTermBufferLength(64 * 1024)
                .filePageSize(LogFile.PAGE_BYTES)
                .termBufferSparseFile(true)
                .timerIntervalNs(TIMER_INTERVAL_NS)
                .imageLivenessTimeoutNs(IMAGE_LIVENESS_NS)
                .publicationConnectionTimeoutNs(CONNECTION_TIMEOUT_NS)
                .publicationUnblockTimeoutNs(UNBLOCK_NS)
                .clientLivenessTimeoutNs(CLIENT_LIVENESS_NS)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(CLIENT_LIVENESS_NS))
                .reResolutionCheckIntervalNs(TIMER_INTERVAL_NS)
                .receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> new GuardedReceiveEndpoint(
                        channel, dispatcher, status, context, port, clock, sender::get, logs, port.earlyRows()))
                .sendChannelEndpointSupplier((channel, status, context) -> {
                    sender.set(new LinkSendEndpoint(channel, status, context, port));
                    return sender.get();
                });
    }

    private static Aeron.Context clientContext(
            final Aeron.Context context, final LinkErrorLog errors, final MediaDriver driver) {
        return context.aeronDirectoryName(driver.aeronDirectoryName())
                .epochClock(driver.context().epochClock())
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(CLIENT_LIVENESS_NS))
                .resourceLingerDurationNs(TimeUnit.MILLISECONDS.toNanos(200))
                .errorHandler(errors)
                .subscriberErrorHandler(errors);
    }

    private void awaitOpen() {
        final long limitNs = System.nanoTime() + START_LIMIT_NS;
        while (!isAllOpen()) {
            drive();
            if (System.nanoTime() - limitNs > 0) {
                throw new IllegalStateException("Aeron did not open the streams within 10 s");
            }
        }
    }

    private boolean isAllOpen() {
        boolean isOpen = data.isOpen();
        isOpen &= dataIn.isOpen();
        isOpen &= fromPeers.isOpen();
        for (final OutgoingStream toPeer : toPeers) {
            isOpen &= toPeer == null || toPeer.isOpen();
        }
        return isOpen;
    }

    /** Runs one round of driver and client. Returns the work done. */
    int drive() {
        int work = agents.turn();
        // The client takes one event of the driver in a round. On a slow host with many peers it would fall so far
        // behind that the driver closes each incoming stream before the client has opened it.
        for (int events = 0; events < EVENTS_PER_DRIVE && clientInvoker.invoke() > 0; events++) {
            work++;
        }
        errors.rethrow();
        if (!isAllOpen) {
            isAllOpen = isAllOpen();
        }
        return work;
    }

    /** The agents of the driver. */
    DriverAgents driver() {
        return agents;
    }

    /** Whether driver or client can no longer work. */
    boolean isDead() {
        return errors.isFatal() || aeron.isClosed() || !agents.isRunning() || !clientInvoker.isRunning();
    }

    int pollData(final FragmentHandler handler, final int limitFrames) {
        final int polled = dataIn.poll(handler, limitFrames);
        errors.rethrow();
        return polled;
    }

    int pollFromPeers(final FragmentHandler handler, final int limitFrames) {
        final int polled = fromPeers.poll(handler, limitFrames);
        errors.rethrow();
        return polled;
    }

    OutgoingStream data() {
        return data;
    }

    /** The stream to the peer with this number; null if no peer has it. */
    OutgoingStream toPeer(final int number) {
        return number < toPeers.length ? toPeers[number] : null;
    }

    /** Closes the incoming streams and opens them again at the live position, without waiting. */
    void resubscribe() {
        dataIn.reopen();
        fromPeers.reopen();
        isAllOpen = false;
    }

    /** Joins the data streams at their live position if a sender is beyond the window; returns whether it does. */
    boolean rejoinIfOverrun(final long nowNs) {
        final boolean isOverrun = overrunWatch.mustRejoin(overruns.get(), nowNs);
        if (isOverrun) {
            dataIn.reopen();
            isAllOpen = false;
        }
        return isOverrun;
    }

    void reopen(final OutgoingStream stream) {
        stream.reopen();
        isAllOpen = false;
    }

    /** Whether every stream is connected to its peers. */
    boolean isConnectedTo(final int peersExpected) {
        boolean isConnected = data.isConnected() && dataIn.images() >= peersExpected;
        isConnected &= fromPeers.images() >= peersExpected;
        for (final OutgoingStream toPeer : toPeers) {
            isConnected &= toPeer == null || peersExpected < port.addresses().numbers() - 1 || toPeer.isConnected();
        }
        return isConnected;
    }

    /** For tests. */
    int incomingStreams() {
        return dataIn.images() + fromPeers.images();
    }

    Aeron client() {
        return aeron;
    }

    LogReserve logs() {
        return logs;
    }

    boolean hasItsDirectories() {
        return SharedFolder.isOwn(directory()) && Files.isDirectory(logs.directory());
    }

    Path directory() {
        return Path.of(driver.aeronDirectoryName()).getParent();
    }

    static boolean isOurStream(final int streamId) {
        return streamId >= DATA_STREAM && streamId <= PEER_STREAM;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(aeron, driver, logs);
    }
}
