// Each link to each peer, if there are several.

import {byId, html} from "./dom.js";

function cell({state, isUsed, latencyUs, address}) {
  const text =
    state === "down" ? state : `${state}, ${isUsed ? "in use" : "standby"}, ${(latencyUs / 1000).toFixed(1)} ms`;
  return html("td", {class: state === "up" ? null : "attention"}, `${address || "no address"}: ${text}`);
}

export function drawLinks({links: {links}}) {
  const numbers = [...new Set(links.map((each) => each.link))];
  const peers = [...new Set(links.map((each) => each.nodeId))];
  byId("links").hidden = numbers.length < 2;
  const titles = ["To node", ...numbers.map((number) => `Link ${number}`)];
  const head = html("tr", {}, ...titles.map((title) => html("th", {scope: "col"}, title)));
  const rows = peers.map((peer) =>
    html("tr", {}, html("th", {scope: "row"}, String(peer)), ...links.filter((each) => each.nodeId === peer).map(cell)),
  );
  byId("paths").replaceChildren(html("thead", {}, head), html("tbody", {}, ...rows));
}
