/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Pacemaker's configuration, as far as a stop of all its daemons concerns it. Source: Pacemaker Explained. */
record Cib(Element root) {
    private static final Set<String> TRUE = Set.of("true", "yes", "on", "y", "1");

    /** Reads the output of {@code cibadmin --query}, or the file that Pacemaker stores. */
    static Cib parse(final byte[] xml) throws IOException {
        try {
            final DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            final DocumentBuilder builder = factory.newDocumentBuilder();
            // The default one also prints each error.
            builder.setErrorHandler(new DefaultHandler());
            return new Cib(builder.parse(new ByteArrayInputStream(xml)).getDocumentElement());
        } catch (final ParserConfigurationException | SAXException broken) {
            throw new IOException(broken.getMessage(), broken);
        }
    }

    List<String> remoteNodes() {
        return idsOf(all(root, "primitive").filter(primitive -> {
            final Element agent =
                    templates(primitive.getAttribute("template")).findFirst().orElse(primitive);
            return agent.getAttribute("provider").equals("pacemaker")
                    && agent.getAttribute("type").equals("remote");
        }));
    }

    List<String> guestNodes() {
        return all(root, "primitive")
                .flatMap(primitive -> meta(primitive, "remote-node"))
                .toList();
    }

    List<String> bundles() {
        return idsOf(all(root, "bundle"));
    }

    /** Also those in the syntax of Pacemaker 1. */
    List<String> promotableClones() {
        return idsOf(Stream.concat(
                all(root, "master"),
                all(root, "clone").filter(clone -> meta(clone, "promotable").anyMatch(Cib::isTrue))));
    }

    /**
     * The transient node attributes that rules refer to. The stored file has none of them, so an attribute that no node
     * has permanently is taken for a transient one.
     */
    List<String> transientAttributesInRules() {
        final Set<String> permanent = namesIn("nodes");
        final Set<String> current = namesIn("transient_attributes");
        return Stream.concat(
                        all(root, "expression").map(expression -> expression.getAttribute("attribute")),
                        all(root, "rule").map(rule -> rule.getAttribute("score-attribute")))
                .filter(name -> !name.isEmpty()
                        && (current.contains(name) || !(name.startsWith("#") || permanent.contains(name))))
                .distinct()
                .toList();
    }

    /** The nodes whose standby or maintenance ends when Pacemaker stops. */
    List<String> nodesInTransientStandby() {
        return all(root, "node_state")
                .filter(node -> all(node, "nvpair")
                        .anyMatch(pair -> Set.of("standby", "maintenance").contains(pair.getAttribute("name"))
                                && isTrue(pair.getAttribute("value"))))
                .map(node -> node.getAttribute("uname"))
                .toList();
    }

    private static boolean isTrue(final String value) {
        return TRUE.contains(value.toLowerCase(Locale.ROOT));
    }

    private Set<String> namesIn(final String section) {
        return all(root, section)
                .flatMap(each -> all(each, "nvpair"))
                .map(pair -> pair.getAttribute("name"))
                .collect(Collectors.toSet());
    }

    /** The values of a meta-attribute of this resource, not of those inside it. */
    private static Stream<String> meta(final Element resource, final String name) {
        return all(resource, "meta_attributes")
                .filter(set -> resource.isSameNode(set.getParentNode()))
                .flatMap(set -> all(set, "nvpair"))
                .filter(pair -> pair.getAttribute("name").equals(name))
                .map(pair -> pair.getAttribute("value"));
    }

    private Stream<Element> templates(final String template) {
        return all(root, "template").filter(each -> each.getAttribute("id").equals(template));
    }

    private static List<String> idsOf(final Stream<Element> elements) {
        return elements.map(element -> element.getAttribute("id")).toList();
    }

    private static Stream<Element> all(final Element below, final String tag) {
        final NodeList found = below.getElementsByTagName(tag);
        return IntStream.range(0, found.getLength()).mapToObj(found::item).map(Element.class::cast);
    }
}
