/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import io.totemic.config.LogPriority;
import io.totemic.config.LogTargets;
import io.totemic.config.LoggingConfig;
import io.totemic.config.SubsystemLogging;
import io.totemic.config.SyslogFacility;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.ipc.linux.SystemLog;
import io.totemic.log.NodeLoggers;
import io.totemic.node.HostName;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * Configures logging according to the section logging of the configuration. Replaces the previous configuration of
 * Logback.
 *
 * <p>Lines without any other target are written to standard error, whatever {@code to_stderr} says. Lines in syslog are
 * not, if the journal would show them twice.
 *
 * <p>Source: corosync.conf(5), logging.
 */
public final class NodeLogging {

    /** The name of the program, unless it runs as a service with another one. */
    public static final String PROGRAM = "totemic";

    private static volatile NodeLogging current;

    /** What the file says, while {@link #debug} overrides it; otherwise null. Guarded by the class. */
    private static LoggingConfig overridden;

    private final LoggingConfig config;
    private final LoggerContext context;
    private final String program;
    private final OutputStream errors;
    private final CorosyncLayout layout;
    private final Appender<ILoggingEvent> standardError;
    private final Map<Appender<ILoggingEvent>, QueuedAppender> queues = new ConcurrentHashMap<>();
    private final Map<Path, LogfileAppender> logfiles = new TreeMap<>();
    private final Map<SyslogFacility, SystemLogAppender> syslogs = new EnumMap<>(SyslogFacility.class);
    private FlightRecorder recorder;

    private NodeLogging(
            final LoggingConfig config,
            final LoggerContext context,
            final String program,
            final OutputStream standardError) {
        this.config = Objects.requireNonNull(config, "config");
        this.context = context;
        this.program = program;
        errors = standardError;
        layout = layout(config.targets().debug());
        context.reset();
        this.standardError = standardError(standardError);
    }

    /**
     * Configures logging according to {@code config}.
     *
     * @param standardError receives the lines for standard error
     * @throws StartFailure if a log file cannot be written
     */
    public static void configure(final LoggingConfig config, final OutputStream standardError) throws StartFailure {
        configure(config, PROGRAM, standardError);
    }

    /**
     * Like the other method, for a program with another name in syslog and in the lines.
     *
     * @throws StartFailure if a log file cannot be written
     */
    public static void configure(final LoggingConfig config, final String program, final OutputStream standardError)
            throws StartFailure {
        final NodeLogging logging =
                new NodeLogging(config, (LoggerContext) LoggerFactory.getILoggerFactory(), program, standardError);
        current = logging;
        logging.begin();
        NodeLoggers.trustAppenders();
        NodeLoggers.showRoutine();
    }

    /** From now on, {@code recorder} receives all lines of the node, whatever their priority is. */
    public static void record(final FlightRecorder recorder) {
        current.add(recorder);
    }

    /**
     * Changes a node that is running to {@code config}. Lines that are logged at the same time may be lost.
     *
     * @throws StartFailure if a log file cannot be written
     */
    public static synchronized void change(final LoggingConfig config) throws StartFailure {
        overridden = null;
        final NodeLogging before = current;
        end();
        configure(config, before.program, before.errors);
        if (before.recorder != null) {
            record(before.recorder);
        }
    }

    /**
     * Switches debug lines on or off for all subsystems, or returns to the file if that says the same.
     *
     * @throws StartFailure if a log file cannot be written
     */
    public static synchronized void debug(final boolean isOn) throws StartFailure {
        if (current == null || current.config.targets().debug() == isOn) {
            return;
        }
        final LoggingConfig before = current.config;
        checkFiles(before);
        if (overridden != null) {
            change(overridden);
            return;
        }
        final UnaryOperator<LogTargets> switched =
                targets -> new LogTargets(isOn, targets.toStderr(), targets.logfile(), targets.syslog());
        change(new LoggingConfig(
                switched.apply(before.targets()),
                before.timestamp(),
                before.subsystems().stream()
                        .map(each -> new SubsystemLogging(each.subsys(), switched.apply(each.targets())))
                        .toList()));
        overridden = before;
    }

    /**
     * Checks that the log files of {@code config} can be written, and creates them.
     *
     * @throws StartFailure if one of them cannot be written
     */
    public static void checkFiles(final LoggingConfig config) throws StartFailure {
        checkFile(config.targets());
        for (final SubsystemLogging subsystem : config.subsystems()) {
            checkFile(subsystem.targets());
        }
    }

    private static void checkFile(final LogTargets targets) throws StartFailure {
        if (targets.logfile().isOn()) {
            checkFile(Path.of(targets.logfile().path()));
        }
    }

    /** Opens all log files again, because they were moved away. No effect before the first configuration. */
    public static void reopen() {
        if (current != null) {
            current.logfiles.values().forEach(LogfileAppender::reopen);
        }
    }

    /**
     * Waits up to one second for each target to receive the lines that are still queued. To be called before the
     * process ends.
     */
    public static void end() {
        if (current != null) {
            current.queues.values().forEach(QueuedAppender::flush);
        }
    }

    /** Whether the log lines of the node itself are written to standard error. */
    public static boolean isOnStandardError(final LoggingConfig config) {
        return isOnStandardError(config.targets());
    }

    private static boolean isOnStandardError(final LogTargets targets) {
        final boolean isInSyslog = targets.syslog().isOn() && SystemLog.isListening();
        if (isInSyslog && Journal.isStandardError(System.getenv("JOURNAL_STREAM"))) {
            return false;
        }
        return targets.toStderr() || !(targets.logfile().isOn() || isInSyslog);
    }

    private void begin() throws StartFailure {
        final Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        addTargets(root, config.targets());
        // Logs a port in use with a stack trace, while the code that binds the port reports it in one line.
        context.getLogger("org.apache.pekko.io.TcpListener").setLevel(Level.OFF);
        context.getLogger("io.totemic").setLevel(config.targets().debug() ? Level.DEBUG : Level.WARN);
        context.getLogger("totemic").setLevel(level(config.targets()));
        for (final SubsystemLogging subsystem : config.subsystems()) {
            final Logger logger = context.getLogger(CorosyncLayout.SUBSYSTEM_PREFIX + subsystem.subsys());
            logger.setLevel(level(subsystem.targets()));
            logger.setAdditive(false);
            addTargets(logger, subsystem.targets());
        }
    }

    private CorosyncLayout layout(final boolean withTraces) {
        final CorosyncLayout created = new CorosyncLayout(
                ZoneId.systemDefault(),
                ProcessHandle.current().pid(),
                hostName(),
                program,
                config.timestamp(),
                withTraces);
        created.setContext(context);
        created.start();
        return created;
    }

    private void add(final FlightRecorder newRecorder) {
        recorder = newRecorder;
        final RecorderAppender appender = new RecorderAppender(recorder, layout(true));
        appender.start();
        context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(appender);
        // The other targets are behind gates, which stop the debug lines that nobody else wants.
        context.getLogger("totemic").setLevel(Level.DEBUG);
        for (final SubsystemLogging subsystem : config.subsystems()) {
            final Logger logger = context.getLogger(CorosyncLayout.SUBSYSTEM_PREFIX + subsystem.subsys());
            logger.setLevel(Level.DEBUG);
            logger.addAppender(appender);
        }
    }

    private static Level level(final LogTargets targets) {
        final boolean isDebugging = targets.debug()
                || targets.logfile().priority() == LogPriority.DEBUG
                || targets.syslog().priority() == LogPriority.DEBUG;
        return isDebugging ? Level.DEBUG : Level.INFO;
    }

    private void addTargets(final Logger logger, final LogTargets targets) throws StartFailure {
        final LogTargets.Logfile logfile = targets.logfile();
        if (isOnStandardError(targets)) {
            add(logger, targets, logfile.priority(), queued(standardError));
        }
        if (logfile.isOn()) {
            add(logger, targets, logfile.priority(), queued(logfile(Path.of(logfile.path()))));
        }
        final LogTargets.Syslog syslog = targets.syslog();
        if (syslog.isOn()) {
            add(
                    logger,
                    targets,
                    syslog.priority(),
                    queued(syslogs.computeIfAbsent(
                            syslog.facility(), facility -> SystemLogAppender.started(context, facility, layout))));
        }
    }

    private QueuedAppender queued(final Appender<ILoggingEvent> appender) {
        return queues.computeIfAbsent(appender, direct -> new QueuedAppender(context, direct));
    }

    private static void add(
            final Logger logger,
            final LogTargets targets,
            final LogPriority least,
            final Appender<ILoggingEvent> appender) {
        final PriorityGate gate = new PriorityGate(targets.debug() ? LogPriority.DEBUG : least, appender);
        gate.start();
        logger.addAppender(gate);
    }

    private OutputStreamAppender<ILoggingEvent> standardError(final OutputStream standardError) {
        final OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setName("stderr");
        appender.setEncoder(encoder());
        appender.setOutputStream(new StaysOpen(standardError));
        appender.start();
        return appender;
    }

    private static void checkFile(final Path file) throws StartFailure {
        try {
            TrustedPath.check(file);
            // Files from other distributions name /var/log/cluster, which exists only there.
            Files.createDirectories(file.toAbsolutePath().getParent());
            // Opened here first, because the appender does not report a file that cannot be opened.
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        } catch (final IOException notWritable) {
            throw new StartFailure(
                    ExitStatus.LOGGING, "logging.logfile " + file + " cannot be written: " + notWritable);
        }
    }

    private LogfileAppender logfile(final Path file) throws StartFailure {
        final LogfileAppender known = logfiles.get(file);
        if (known != null) {
            return known;
        }
        checkFile(file);
        final LogfileAppender appender = new LogfileAppender(file);
        appender.setContext(context);
        appender.setEncoder(encoder());
        appender.start();
        logfiles.put(file, appender);
        return appender;
    }

    private LayoutWrappingEncoder<ILoggingEvent> encoder() {
        final LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }

    /** Survives its appender, which closes its stream when logging changes. */
    private static final class StaysOpen extends FilterOutputStream {

        private StaysOpen(final OutputStream target) {
            super(target);
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }

    private static String hostName() {
        final String name = HostName.ofThisHost().text();
        if (name.isEmpty()) {
            return "localhost";
        }
        final int dot = name.indexOf('.');
        return dot > 0 && !Character.isDigit(name.charAt(0)) ? name.substring(0, dot) : name;
    }
}
