// The rings of this node, one below the other, with a lane for each node, as a version history shows its branches.

import {byId, html} from "./dom.js";
import {at, length, nodes as named, sentence} from "./words.js";

const ROWS_MAX = 40;

export function drawHistory(history, status) {
  const rings = history.configurations.slice(-ROWS_MAX);
  const head = html(
    "tr",
    {},
    html("th", {scope: "col"}, "Since"),
    ...status.nodes.map((node) =>
      html("th", {scope: "col", class: "lane", "aria-label": `Node ${node.nodeId}`}, String(node.nodeId)),
    ),
    html("th", {scope: "col"}, "Change"),
    html("th", {scope: "col", class: "wide"}, "Cause"),
    html("th", {scope: "col", class: "number wide"}, "Lasted"),
  );
  const rows = rings.flatMap((ring, index) => {
    const next = rings[index + 1];
    const decisions = history.quorumChanges.filter((each) => each.ringId === ring.ringId);
    const row = html(
      "tr",
      {title: `ring ${ring.ringId}`},
      html("th", {scope: "row", class: "time"}, at(ring.atMs)),
      ...status.nodes.map((node) => lane(ring, next, node.nodeId)),
      html("td", {}, change(ring), html("span", {class: "narrow"}, sentence(ring.cause))),
      html("td", {class: "wide"}, sentence(ring.cause)),
      html("td", {class: "number wide"}, next ? length(next.atMs - ring.atMs) : "now"),
    );
    return [row, ...decisions.map((each) => decision(each, ring, next, status.nodes))];
  });
  byId("rings").replaceChildren(html("thead", {}, head), html("tbody", {}, ...rows.reverse()));
}

/** The lanes pass this row as they leave its ring. */
function decision({atMs, isQuorate, reason}, ring, next, nodes) {
  return html(
    "tr",
    {},
    html("th", {scope: "row", class: "time"}, at(atMs)),
    ...nodes.map(({nodeId}) => html("td", {class: stays(ring, next, nodeId) ? "lane before later" : "lane"})),
    html(
      "td",
      {},
      html("b", {class: !isQuorate && "attention"}, isQuorate ? "Quorum gained" : "No quorum"),
      html("span", {class: "narrow"}, sentence(reason)),
    ),
    html("td", {class: "wide", colspan: 2}, sentence(reason)),
  );
}

const stays = (ring, next, id) => ring.members.includes(id) && next?.members.includes(id) && !next.joined.includes(id);

function lane(ring, next, id) {
  const isMember = ring.members.includes(id);
  const classes = ["lane"];
  if (isMember) {
    classes.push("member");
    // The line goes on to the ring above and below if the node was there all the time.
    if (stays(ring, next, id)) {
      classes.push("later");
    }
    if (!ring.joined.includes(id)) {
      classes.push("before");
    }
  }
  return html("td", {class: classes.join(" ")}, html("span", {class: "hidden"}, isMember ? "member" : "absent"));
}

function change(ring) {
  const changes = [];
  const returned = ring.joined.filter((id) => ring.left.includes(id));
  const left = ring.left.filter((id) => !returned.includes(id));
  const joined = ring.joined.filter((id) => !returned.includes(id));
  const add = (ids, verb) => ids.length > 0 && changes.push(`${named(ids)} ${verb}`);
  add(left, "left");
  add(joined, "joined");
  add(returned, "left and returned");
  return changes.length === 0 ? "The same nodes" : sentence(changes.join(", "));
}
