// Who has which votes, and how many are needed.

import {byId, html} from "./dom.js";
import {length} from "./words.js";

const SEGMENTS_MAX = 32;

export function drawVotes({status, quorum}) {
  drawTally(status.nodes, quorum);
  const rows = status.nodes.map((node) => {
    const since = node.sinceMs > 0 ? ` for ${length(status.atMs - node.sinceMs)}` : "";
    const state = node.isUp ? `up${since}` : node.isSeen ? `absent${since}` : "absent, never seen";
    const host = [node.name, node.isKeeper && "keeper"].filter(Boolean).join(", ");
    return html(
      "tr",
      {class: node.isUp ? "up" : "absent"},
      html("th", {scope: "row"}, `${node.nodeId}`, host === "" ? null : html("span", {class: "host"}, ` ${host}`)),
      html("td", {}, state, node.version ? html("div", {class: "host"}, node.version) : null),
      html("td", {class: "number"}, String(node.votes)),
      html("td", {class: "address"}, node.addresses.join(" ")),
    );
  });
  byId("nodes").replaceChildren(
    html(
      "thead",
      {},
      html(
        "tr",
        {},
        ...["Node", "State", "Votes", "Address"].map((title) =>
          html("th", {scope: "col", class: title === "Votes" && "number"}, title),
        ),
      ),
    ),
    html("tbody", {}, ...rows),
  );
}

/** One box for each vote, with a mark at the quorum. */
function drawTally(nodes, quorum) {
  if (quorum.expectedVotes === 0) {
    byId("tally").replaceChildren(html("p", {}, "No quorum provider: every part of the cluster may continue."));
    return;
  }
  const boxes = [];
  if (quorum.expectedVotes <= SEGMENTS_MAX) {
    for (let vote = 1; vote <= quorum.expectedVotes; vote++) {
      const isLastNeeded = vote === quorum.quorum;
      boxes.push(
        html("span", {class: `vote${vote <= quorum.totalVotes ? " present" : ""}${isLastNeeded ? " quorum" : ""}`}),
      );
    }
  }
  byId("tally").replaceChildren(
    html("div", {class: "boxes", "aria-hidden": "true"}, ...boxes),
    html(
      "p",
      {},
      html("b", {}, `${quorum.totalVotes} of ${quorum.expectedVotes}`),
      ` present, ${quorum.quorum} needed`,
    ),
  );
}
