/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Decides between {@code totemic.alone} and a cluster. Spring merges all sources, so the {@code alone} of a laptop is
 * still set beside the peers of production. They count as one choice, which the source of the highest rank makes.
 */
final class AloneMode {
    private static final String ALONE = "totemic.alone";

    /** The names without a property of the starter reach the node as system properties. */
    private static final List<String> NAMES_OF_A_CLUSTER = List.of(
            "totemic.peers",
            "totemic.dns.name",
            "totemic.servers",
            "totemic.client-folder",
            "totemic.settings.discovery.dns.name",
            "totemic.settings.corosync-conf",
            "totemic.discovery.dns.name",
            "totemic.corosync-conf");

    private static final List<String> NODELISTS =
            List.of("totemic.cluster.nodelist", "totemic.settings.cluster.nodelist");

    /** The system properties that replace {@code application.conf}. */
    private static final List<String> OTHER_FILES = List.of("config.file", "config.resource", "config.url");

    /** A property, and the position of the source that gives it its value. The first source ranks highest. */
    private record Given(String name, int rank) {}

    private final List<ConfigurationPropertySource> sources = new ArrayList<>();
    private final Environment environment;

    AloneMode(final Environment environment) {
        this.environment = environment;
        ConfigurationPropertySources.get(environment).forEach(sources::add);
    }

    /** Whether the application runs alone. */
    boolean isOn() {
        return alone().filter(alone -> cluster().stream().allMatch(given -> given.rank() > alone.rank()))
                .isPresent();
    }

    /** Throws {@code IllegalStateException} if the source that decides makes both choices. */
    void check() {
        alone().ifPresent(alone -> {
            final List<Given> rivals = cluster().stream()
                    .filter(given -> given.rank() <= alone.rank())
                    .toList();
            if (!rivals.isEmpty() && rivals.stream().allMatch(given -> given.rank() == alone.rank())) {
                throw new IllegalStateException(
                        ALONE + "=true and " + rivals.get(0).name() + " are both set in "
                                + nameOf(sources.get(alone.rank())) + ": remove one of them, or move it to a profile");
            }
        });
    }

    /** Empty unless its value is true. */
    private Optional<Given> alone() {
        return Binder.get(environment).bind(ALONE, Boolean.class).orElse(false)
                ? find(ALONE, Bindable.of(Boolean.class))
                : Optional.empty();
    }

    /** The properties that name a cluster, whether they count or not. */
    List<String> clusterProperties() {
        return cluster().stream().map(Given::name).toList();
    }

    private List<Given> cluster() {
        final Bindable<List<String>> texts = Bindable.listOf(String.class);
        return Stream.of(
                        // An empty value takes back what lower sources say.
                        NAMES_OF_A_CLUSTER.stream()
                                .filter(name -> !Binder.get(environment)
                                        .bind(name, texts)
                                        .orElse(List.of())
                                        .isEmpty())
                                .map(name -> find(name, texts)),
                        NODELISTS.stream().map(name -> find(name, Bindable.mapOf(String.class, String.class))),
                        OTHER_FILES.stream()
                                .filter(name -> System.getProperty(name) != null
                                        && ClientMode.HAS_NODE_JARS
                                        && PropertyConfig.applicationNamesCluster())
                                .map(name -> find(name, Bindable.of(String.class))))
                .flatMap(each -> each.flatMap(Optional::stream))
                .toList();
    }

    private Optional<Given> find(final String name, final Bindable<?> type) {
        final var placeholders = new PropertySourcesPlaceholdersResolver(environment);
        return IntStream.range(0, sources.size())
                .filter(rank -> new Binder(List.of(sources.get(rank)), placeholders)
                        .bind(name, type)
                        .isBound())
                .mapToObj(rank -> new Given(name, rank))
                .findFirst();
    }

    private static String nameOf(final ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> named ? named.getName() : source.toString();
    }
}
