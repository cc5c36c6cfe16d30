/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.cmap.core.CmapStore;
import io.totemic.cmap.core.CmapValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** What {@code corosync-cmapctl} prints when it shows keys. */
public final class CmapReport {

    private CmapReport() {}

    /** The answer to a request for keys of {@code map}, with {@code -g} or as prefixes. */
    public static ToolAnswer of(final SortedMap<String, CmapValue> map, final CmapRequest.Call wanted) {
        return wanted.action() == CmapRequest.Action.GET ? get(map, wanted) : list(map, wanted);
    }

    private static ToolAnswer get(final SortedMap<String, CmapValue> map, final CmapRequest.Call wanted) {
        final List<Map.Entry<String, CmapValue>> found = new ArrayList<>();
        for (final String key : wanted.operands()) {
            final CmapValue value = map.get(key);
            if (value == null) {
                final String error = "Can't get key " + key + ". Error CS_ERR_NOT_EXIST\n";
                return new ToolAnswer(text(found, wanted.format()), error, 1);
            }
            found.add(Map.entry(key, value));
        }
        return ToolAnswer.of(text(found, wanted.format()));
    }

    private static ToolAnswer list(final SortedMap<String, CmapValue> map, final CmapRequest.Call wanted) {
        final List<Map.Entry<String, CmapValue>> found = new ArrayList<>();
        final List<String> prefixes = wanted.operands().isEmpty() ? List.of("") : wanted.operands();
        prefixes.forEach(prefix -> found.addAll(CmapStore.below(map, prefix).entrySet()));
        return new ToolAnswer(text(found, wanted.format()), "", found.isEmpty() ? 1 : 0);
    }

    private static String text(final List<Map.Entry<String, CmapValue>> keys, final CmapFormat format) {
        if (format.isJson()) {
            return JsonText.of(keys.stream()
                            .map(each -> CmapLine.fields(each.getKey(), each.getValue()))
                            .toList())
                    + "\n";
        }
        final StringBuilder text = new StringBuilder();
        keys.forEach(each -> text.append(CmapLine.of(each.getKey(), each.getValue(), format)));
        return text.toString();
    }
}
