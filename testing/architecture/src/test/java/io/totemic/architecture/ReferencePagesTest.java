/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.daemon.Daemon;
import io.totemic.management.status.StatusClient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates reference pages, and compares them with the committed ones. */
final class ReferencePagesTest {
    private static final Path HOME = Path.of("../..");

    /** An option with the further lines of its description, or the list of exit statuses. */
    private static final Pattern EXPLANATION = Pattern.compile("\\n {2,6}-.*(\\n {8,}.*)*|\\n\\nExit status:(\\n .*)+");

    @Test
    void shouldDescribeEachCommand() throws Exception {
        final StringBuilder page = new StringBuilder("""
                # Commands

                The build generates this page from the help of each command. In the source tree, run `./totemic`. The
                packages install it as `totemic`, and its tools also under the names that Corosync gives them.
                [Simulation](../internals/simulation.md) describes the commands for testing Totemic itself.

                Where the subcommands of a command share an option or their exit statuses, only the first one
                explains them. `--help` prints all that applies to one command.
                """);
        for (final CommandLine command : Daemon.commandLine().getSubcommands().values()) {
            describe(command, "##", new HashSet<>(), page);
        }
        assertCommitted("commands.md", page);
    }

    private static void describe(
            final CommandLine command, final String level, final Set<String> explained, final StringBuilder page)
            throws ReflectiveOperationException {
        if (!command.getCommandSpec().usageMessage().hidden()) {
            final String name = command.getCommandSpec().qualifiedName();
            page.append("\n%s %s\n\n%s\n".formatted(level, name, withoutRepetitions(helpOf(command), explained)));
            for (final CommandLine subcommand : command.getSubcommands().values()) {
                describe(subcommand, level + "#", explained, page);
            }
        }
    }

    private static String withoutRepetitions(final String help, final Set<String> explained) {
        return EXPLANATION.matcher(help).replaceAll(found -> {
            final String words = found.group().strip().replaceAll("\\s+", " ");
            final boolean isNew = !words.matches("-[hV], --(help|version) .*") && explained.add(words);
            return isNew ? Matcher.quoteReplacement(found.group()) : "";
        });
    }

    private static String helpOf(final CommandLine command) throws ReflectiveOperationException {
        final String name = command.getCommandName();
        if (List.of("quorumtool", "cfgtool", "cmapctl", "cpgtool").contains(name)) {
            return "%s%nIt takes the options of `corosync-%s`, and has the man page of that name."
                    .formatted(command.getCommandSpec().usageMessage().description()[0], name);
        }
        String help = command.setUsageHelpWidth(110).getUsageMessage(CommandLine.Help.Ansi.OFF);
        if (name.equals("status")) {
            // This command starts without picocli, which is faster.
            final Field usage = StatusClient.class.getDeclaredField("USAGE");
            usage.setAccessible(true);
            help = (String) usage.get(null);
        }
        return "```text\n" + help.strip() + "\n```";
    }

    @Test
    void shouldDescribeEachSetting() throws IOException {
        final StringBuilder page = new StringBuilder("""
                # Application settings

                These settings apply to a node inside a JVM application. The build generates this page from the files
                `reference.conf`, so the values shown are the defaults. For example, to change `hand-over`, write:

                | where | what to write |
                |---|---|
                | `application.conf` | `totemic.replicas.hand-over = 10s` |
                | the command line of the JVM | `-Dtotemic.replicas.hand-over=10s` |
                | `application.yml` of Spring Boot | `totemic.settings.replicas.hand-over: 10s` |

                The keys of [corosync.conf](configuration.md) go below `totemic.cluster`. So `silence`, which is in the
                section `totemic` of that file, becomes `totemic.cluster.totemic.silence`.
                """);
        for (final Map.Entry<String, String> module : List.of(
                Map.entry("The node", "node"),
                Map.entry("HTTP", "http-management"),
                Map.entry("Pekko Cluster", "integrations/pekko-coordination"),
                Map.entry("The thread of the protocol", "totem-actors"),
                Map.entry("The thread for Corosync clients", "integrations/corosync-ipc"))) {
            final Path defaults = HOME.resolve(module.getValue()).resolve("src/main/resources/reference.conf");
            page.append("\n## %s\n\n```hocon\n%s```\n".formatted(module.getKey(), Files.readString(defaults)));
        }
        assertCommitted("settings.md", page);
    }

    @Test
    void shouldDescribeEachRoute() throws IOException {
        final StringBuilder page = new StringBuilder("""
                # Routes

                The build generates this page from the OpenAPI description that each node serves at `/openapi.json`.
                That document also describes each parameter and response. [HTTP](http.md) has examples, and explains how
                to set up a token or a client certificate.

                | route | what it answers or does | parameters | needs |
                |---|---|---|---|
                """);
        final Path file = HOME.resolve("http-management/src/main/resources/io/totemic/management/openapi.json");
        final JsonNode paths = new ObjectMapper().readTree(file.toFile()).get("paths");
        for (final Map.Entry<String, JsonNode> path : paths.properties()) {
            for (final Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                final JsonNode route = method.getValue();
                page.append("| `%S %s` | %s | %s | %s |\n"
                        .formatted(
                                method.getKey(),
                                path.getKey(),
                                route.get("summary").asText(),
                                String.join(", ", route.path("parameters").findValuesAsText("name")),
                                route.path("x-needs").asText("client token")));
            }
        }
        assertCommitted("routes.md", page);
    }

    private static void assertCommitted(final String name, final StringBuilder generated) throws IOException {
        final Path page = HOME.resolve("docs/reference").resolve(name);
        if (Boolean.getBoolean("totemic.writePages")) {
            Files.writeString(page, generated);
        }
        assertThat(page).as("regenerate with -Dtotemic.writePages=true").hasContent(generated.toString());
    }
}
