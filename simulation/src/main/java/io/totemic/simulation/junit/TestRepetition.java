/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SeedSeries;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Repeats a test that has failed with a launcher of its own, so that JUnit gives it fresh instances and extensions.
 * That launcher has none of the listeners of the build tool or IDE, which would report each repetition as a test.
 */
final class TestRepetition implements SeedSeries.Runner {

    /** The repetition that this thread is running. */
    record Current(SeedRun run, SharedState shared) {}

    static final ScopedValue<Current> CURRENT = ScopedValue.newInstance();

    private static final String DETECTION = "junit.jupiter.extensions.autodetection.";

    private final ExtensionContext template;
    private final SharedState shared;
    private final ClassLoader loader;

    /** {@code template} is the context of the test method, which outlives those of its seeds. */
    TestRepetition(final ExtensionContext template) {
        this.template = template;
        shared = new SharedState(template);
        final boolean detects = template.getConfigurationParameter(DETECTION + "enabled", Boolean::parseBoolean)
                .orElse(false);
        loader = new WithRepeatedClass(Thread.currentThread().getContextClassLoader(), detects);
    }

    @Override
    public Optional<String> obstacle() {
        try {
            Class.forName("org.junit.platform.launcher.core.LauncherFactory");
        } catch (final ClassNotFoundException absent) {
            return Optional.of("JUnit's launcher is not on the class path. Add the test dependency"
                    + " org.junit.platform:junit-platform-launcher");
        }
        return shared.closedAtTheEnd()
                .map(field -> "a repetition would close the field " + field.getName() + " of "
                        + field.getDeclaringClass().getSimpleName()
                        + ", which all tests of that class share. Give each test its own, or start it in @BeforeAll");
    }

    @Override
    public void repeat(final SeedRun run) throws Throwable {
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        final List<Throwable> problems = new ArrayList<>();
        thread.setContextClassLoader(loader);
        try {
            ScopedValue.where(CURRENT, new Current(run, shared)).run(() -> Launch.of(template, problems));
        } finally {
            thread.setContextClassLoader(before);
            shared.restore();
        }
        if (!run.hasEnded()) {
            throw problems.isEmpty() ? new IllegalStateException("JUnit has skipped it") : problems.getFirst();
        }
    }

    /** Only this class needs the launcher, so the others can be loaded without it. */
    private record Launch(ExtensionContext template, List<Throwable> problems)
            implements ConfigurationParameters, TestExecutionListener {

        static void of(final ExtensionContext template, final List<Throwable> problems) {
            final Launch launch = new Launch(template, problems);
            LauncherFactory.create(LauncherConfig.builder()
                            .enableLauncherSessionListenerAutoRegistration(false)
                            .enableLauncherDiscoveryListenerAutoRegistration(false)
                            .enablePostDiscoveryFilterAutoRegistration(false)
                            .enableTestExecutionListenerAutoRegistration(false)
                            .build())
                    .execute(launch.request(), launch);
        }

        private LauncherDiscoveryRequest request() {
            // A suite puts its own segments before those of the engine.
            final String id = template.getUniqueId();
            return LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectUniqueId(id.substring(id.lastIndexOf("[engine:"))))
                    .filters(EngineFilter.includeEngines("junit-jupiter"))
                    .parentConfigurationParameters(this)
                    .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                    .configurationParameter("junit.jupiter.tempdir.cleanup.mode.default", "always")
                    .configurationParameter("junit.platform.output.capture.stdout", "false")
                    .configurationParameter("junit.platform.output.capture.stderr", "false")
                    .configurationParameter(DETECTION + "enabled", "true")
                    .configurationParameter(
                            DETECTION + "include",
                            get(DETECTION + "include")
                                    .map(patterns -> patterns + "," + RepeatedClass.class.getName())
                                    .orElse("*"))
                    .build();
        }

        @Override
        public Optional<String> get(final String key) {
            return template.getConfigurationParameter(key);
        }

        @Override
        public Optional<Boolean> getBoolean(final String key) {
            return get(key).map(Boolean::parseBoolean);
        }

        /** A context does not list its keys. */
        @Override
        public Set<String> keySet() {
            return Set.of();
        }

        @Override
        public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
            result.getThrowable().ifPresent(problems::add);
        }
    }

    /** Only as a service can an extension be added to a class from outside. No other launcher must find this one. */
    private static final class WithRepeatedClass extends ClassLoader {
        private final boolean hasOthers;

        WithRepeatedClass(final ClassLoader parent, final boolean hasOthers) {
            super(parent);
            this.hasOthers = hasOthers;
        }

        @Override
        public Enumeration<URL> getResources(final String name) throws IOException {
            if (!name.equals("META-INF/services/" + Extension.class.getName())) {
                return super.getResources(name);
            }
            final List<URL> services = hasOthers ? Collections.list(super.getResources(name)) : new ArrayList<>();
            services.addFirst(RepeatedClass.class.getResource("repetition.services"));
            return Collections.enumeration(services);
        }
    }
}
