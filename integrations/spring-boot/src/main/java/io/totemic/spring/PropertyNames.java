/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.Spelling;
import io.totemic.log.NodeLoggers;
import io.totemic.node.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The names of the properties below {@code totemic}, and what to say about others. */
final class PropertyNames {
    private static final List<String> OF_CONSUMER = List.of(
            "enabled",
            "slots",
            "max-attempts",
            "retry-for",
            "first-backoff",
            "max-backoff",
            "time-limit",
            "pause-after-loss",
            "keep-dead");

    /** The properties of {@link TotemicProperties} that are no maps. */
    static final List<String> PLAIN = Stream.concat(
                    Stream.of("jobs.", "repeated-jobs.")
                            .flatMap(section -> OF_CONSUMER.stream().map(section::concat)),
                    Stream.of(
                            "enabled",
                            "alone",
                            "name",
                            "prefix",
                            "peers",
                            "self",
                            "node-id",
                            "dns.name",
                            "dns.initial-nodes",
                            "key-file",
                            "key",
                            "unencrypted",
                            "udp-port",
                            "state-directory",
                            "http.address",
                            "http.token-file",
                            "http.client-token-file",
                            "http.writable",
                            "https.address",
                            "https.certificate",
                            "https.key",
                            "servers",
                            "token-file",
                            "token",
                            "ca-file",
                            "client-folder",
                            "timeout",
                            "client-name",
                            "session-timeout",
                            "repeated-jobs-queue"))
            .map(name -> "totemic." + name)
            .toList();

    static final String SETTINGS = "totemic.settings.";

    private static final String BESIDE_OWN_NODE = " is not applied by the starter, because the application has an"
            + " EmbeddedNode of its own. To keep the properties, use a NodeBuilderCustomizer instead";

    private static final Pattern OF_CLIENT = Pattern.compile(
            "totemic(servers\\d*|token|tokenfile|cafile|clientfolder|timeout|clientname|sessiontimeout)");

    /** The variables of the environment that belong to the command {@code totemic}. */
    private static final Set<String> OF_COMMANDS = Set.of("totemic.java.opts", "totemic.fencing.token");

    private static final Pattern OF_QUEUE = Pattern.compile("(totemic\\.queues[.\\[].+)\\.[^.]+");
    private static final Pattern WITH_DOTS = Pattern.compile("totemic\\.queues\\.([^.\\[]+\\.[^\\[]+)\\.([^.]+)");
    private static final Pattern OF_JOBS = Pattern.compile("totemic(jobs|queues|repeatedjobs).*");
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("totemic");

    /** The maps with their keys, and a section that a file leaves empty. */
    private static final Pattern SECTION =
            Pattern.compile("totemic\\.((cluster|settings)([.\\[].*)?|dns|https?|jobs|queues|repeated-jobs)");

    /** Kubernetes gives each pod such variables for each service, also for one whose name begins with totemic. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("totemic(\\.\\w+)*\\.(service\\.(host|port)([.\\[].*)?|port[.\\[].*)");

    /** Null without the jars of a node, which alone has such settings. */
    private final SettingNames settings =
            ClientMode.HAS_NODE_JARS ? new SettingNames(PropertyNames.class.getClassLoader()) : null;

    /** Whether this is a property of the starter in any spelling. The keys of its maps are not checked. */
    static boolean isProperty(final String name) {
        final String letters = Spelling.lettersOf(name.replaceFirst("(\\[\\d+]|\\.\\d+)$", ""));
        return SECTION.matcher(name).matches()
                || (OF_QUEUE.matcher(name).matches()
                        && OF_CONSUMER.stream().map(Spelling::lettersOf).anyMatch(letters::endsWith))
                || PLAIN.stream().map(Spelling::lettersOf).anyMatch(letters::equals);
    }

    /** The variable that ends in {@code _PORT} has a value such as {@code tcp://10.0.0.1:80}, unlike a setting. */
    static boolean isServiceLink(final String name, final Object value) {
        return SERVICE_LINK.matcher(name).matches()
                || (name.endsWith(".port") && String.valueOf(value).contains("://"));
    }

    /** The name in {@code reference.conf} or {@code corosync.conf} of a setting in any spelling. */
    Optional<String> settingOf(final String name) {
        return settings.relaxed(name);
    }

    /** Says that a property is unknown, and which one was probably meant. */
    String unknown(final String name) {
        final List<String> known = new ArrayList<>(PLAIN);
        final Matcher queue = OF_QUEUE.matcher(name);
        if (queue.matches()) {
            OF_CONSUMER.forEach(property -> known.add(queue.group(1) + "." + property));
        }
        final List<String> ofNode = settings == null ? List.of() : settings.own();
        ofNode.stream()
                .map(own -> own.startsWith(SettingNames.CLUSTER) ? own : own.replaceFirst("^totemic\\.", SETTINGS))
                .forEach(known::add);
        final String letters = Spelling.lettersOf(name).replaceFirst("^totemic", "");
        // The environment has dots where the name has dashes.
        final Optional<String> meant = Spelling.nearest(name, known)
                .or(() -> known.stream()
                        .filter(each ->
                                letters.length() > 4 && Spelling.lettersOf(each).endsWith(letters))
                        .findFirst());
        return name + " is not a property of Totemic"
                + meant.map(each -> ". Did you mean " + each + "?").orElse("");
    }

    /**
     * Refuses an unknown property in a file or on the command line, and warns of one in the environment, which other
     * programs use too. The node itself checks system properties.
     *
     * @param isOwn whether the application builds the node or the client, so that no property has an effect
     */
    static void check(final Environment environment, final boolean isOwn) {
        final List<String> refusals = new ArrayList<>();
        for (final ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names && !isSystemProperties(source)) {
                final boolean isEnvironment = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
                names.stream()
                        .filter(PREFIX::isAncestorOf)
                        .filter(name -> !(isEnvironment && isServiceLink(name.toString(), valueOf(name, source))))
                        .map(ConfigurationPropertyName::toString)
                        .filter(name -> !(isEnvironment && OF_COMMANDS.contains(name)))
                        .forEach(name -> {
                            if (!isProperty(name) && !isEnvironment) {
                                refusals.add(new PropertyNames().unknown(name));
                            } else if (!isProperty(name)) {
                                warn("In the environment, " + new PropertyNames().unknown(name));
                            } else if (!isEnvironment && WITH_DOTS.matcher(name).matches()) {
                                refusals.add(name + " names a queue with a dot, which needs brackets: "
                                        + WITH_DOTS.matcher(name).replaceFirst("totemic.queues[$1].$2"));
                            } else if (!name.equals("totemic.enabled")) {
                                whyIgnored(name, environment, isOwn).ifPresent(why -> warn(name + why));
                            }
                        });
            }
        }
        if (!refusals.isEmpty()) {
            throw new IllegalStateException(String.join("\n", refusals));
        }
    }

    static Optional<String> whyIgnored(final String name, final Environment environment, final boolean isOwn) {
        final String letters = name.replaceAll("\\W", "");
        if (OF_JOBS.matcher(letters).matches()) {
            return Optional.empty();
        }
        final boolean isOfClient = OF_CLIENT.matcher(letters).matches();
        // A test may set totemic.alone over the profile of a client.
        final boolean isAlone = new AloneMode(environment).isOn();
        if (!isOwn && (letters.equals("totemicprefix") || (isOfClient && isAlone))) {
            return Optional.empty();
        }
        final boolean choosesMode = letters.startsWith("totemicservers") || letters.equals("totemicalone");
        if (ClientMode.isOn(environment)) {
            return choosesMode || (isOfClient && !isOwn)
                    ? Optional.empty()
                    : Optional.of(
                            isOfClient
                                    ? " has no effect, because the application has a TotemicClient of its own"
                                    : " has no effect, because totemic.servers makes the application a client");
        }
        if (isOwn) {
            return Optional.of(BESIDE_OWN_NODE);
        }
        return isOfClient && !choosesMode
                ? Optional.of(" has no effect on a node: it is for a client of totemic.servers")
                : Optional.empty();
    }

    private static Object valueOf(final ConfigurationPropertyName name, final ConfigurationPropertySource source) {
        final ConfigurationProperty property = source.getConfigurationProperty(name);
        return property == null ? "" : property.getValue();
    }

    private static boolean isSystemProperties(final ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> named
                && named.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
    }

    private static void warn(final String finding) {
        NodeLoggers.get("totemic.MAIN").warn("{}", finding);
    }
}
