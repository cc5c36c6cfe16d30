// Who has joined which group. Those of states are shown as state, and those of Totemic itself not at all.

import {byId, html, setText} from "./dom.js";

export function drawGroups({status}) {
  const {nodes} = status;
  const groups = status.groups.filter((group) => group.kind === null && !group.isInternal);
  setText(byId("no-groups"), "The application has joined no group of its own.");
  byId("no-groups").hidden = groups.length > 0;
  byId("members").hidden = groups.length === 0;
  const head = html(
    "tr",
    {},
    html("th", {scope: "col"}, "Group"),
    ...nodes.map((node) =>
      html("th", {scope: "col", class: "lane", "aria-label": `Node ${node.nodeId}`}, String(node.nodeId)),
    ),
    html("th", {scope: "col", class: "number"}, "Members"),
  );
  const rows = groups.map((group) =>
    html(
      "tr",
      {},
      html("th", {scope: "row", class: "text"}, group.title),
      ...nodes.map((node) => {
        const isThere = group.nodes.includes(node.nodeId);
        return html(
          "td",
          {class: isThere ? "lane member" : "lane"},
          html("span", {class: "hidden"}, isThere ? "has members" : "none"),
        );
      }),
      html("td", {class: "number"}, String(group.members)),
    ),
  );
  byId("members").replaceChildren(html("thead", {}, head), html("tbody", {}, ...rows));
}
