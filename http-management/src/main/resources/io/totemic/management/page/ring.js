// Draws the ring: nodes in the order in which the token visits them.

import {svg, setText} from "./dom.js";
import {length, micros, nodes as named} from "./words.js";

const WIDTH = 640;
const HEIGHT = 500;
const CENTRE = {x: WIDTH / 2, y: HEIGHT / 2 + 12};
const RADIUS = 172;
const ABSENT_RADIUS = 212;
const FULL_TURN = 2 * Math.PI;
const CHORDS_MAX = 12;
const LABELS_MAX = 20;

export class Ring {
  #root = svg("svg", {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "group", "aria-label": "The ring"});
  #lines = svg("g", {"aria-hidden": "true"});
  #token = svg("circle", {class: "token", r: 7, "aria-hidden": "true"});
  #nodes = svg("g");
  #title = svg("text", {class: "middle", x: CENTRE.x, y: CENTRE.y - 8});
  #subtitle = svg("text", {class: "middle small", x: CENTRE.x, y: CENTRE.y + 16});
  #drawn = new Map();
  #turn = 0;
  #turnMs = 6000;
  #lastMs = 0;
  #onSelect;

  /** `onSelect` is called with the id of a member that somebody chooses. */
  constructor(place, onSelect) {
    this.#onSelect = onSelect;
    this.#root.append(this.#lines, this.#token, this.#nodes, this.#title, this.#subtitle);
    place.append(this.#root);
    const still = matchMedia("(prefers-reduced-motion: reduce)");
    const step = (nowMs) => {
      if (!still.matches) {
        this.#turn = (this.#turn + (nowMs - this.#lastMs) / this.#turnMs) % 1;
        const spot = on(RADIUS, this.#turn);
        this.#token.setAttribute("cx", spot.x);
        this.#token.setAttribute("cy", spot.y);
      }
      this.#lastMs = nowMs;
      requestAnimationFrame(step);
    };
    requestAnimationFrame(step);
  }

  /** Draws a picture; `cutOff` is the set of members that are cut off in the question of a split. */
  draw(picture, cutOff) {
    const all = picture.status.nodes;
    const members = picture.ring.members;
    const isWhole = picture.ring.state === "OPERATIONAL" && members.length > 0;
    const places = new Map(all.map((node, index) => [node.nodeId, index / all.length]));
    this.#drawLines(places, members, picture.links.faults, cutOff);
    this.#drawNodes(all, places, picture, cutOff);
    this.#root.classList.toggle("forming", !isWhole);
    this.#root.setAttribute("aria-label", members.length === 0 ? "No ring yet" : `Ring of ${named(members)}`);
    this.#token.classList.toggle("gone", !isWhole || members.length < 2 || cutOff.size > 0);
    const rates = picture.ring.rates;
    const rotationUs = rates?.rotationP50Us ?? null;
    // From 1.2 s a turn on a busy ring to 9 s on an idle one: a hint of the speed, which nobody could see.
    this.#turnMs = rotationUs === null ? 9000 : Math.min(9000, Math.max(1200, 1300 * Math.log10(rotationUs + 1)));
    // Without messages the token is held at each turn.
    const isIdle = rates?.deliveredMessages === 0;
    if (cutOff.size > 0) {
      this.#write(`${cutOff.size} of ${members.length} cut off`, "only a question");
    } else if (isWhole) {
      this.#write(
        `${members.length} ${members.length === 1 ? "node" : "nodes"}`,
        rotationUs === null ? "" : `${isIdle ? "idle, " : ""}a turn takes ${micros(rotationUs)}`,
      );
    } else {
      this.#write("forming a ring", "");
    }
  }

  #write(title, subtitle) {
    setText(this.#title, title);
    setText(this.#subtitle, subtitle);
  }

  #drawLines(places, members, faults, cutOff) {
    const lines = [];
    const isTogether = (a, b) => cutOff.has(a) === cutOff.has(b);
    if (members.length <= CHORDS_MAX) {
      members.forEach((a, i) =>
        members
          .slice(i + 1)
          .filter((b) => isTogether(a, b))
          .forEach((b) => {
            lines.push(svg("path", {class: "hears", d: chord(places.get(a), places.get(b))}));
          }),
      );
    }
    for (const part of [members.filter((id) => !cutOff.has(id)), members.filter((id) => cutOff.has(id))]) {
      if (part.length > 1) {
        part.forEach((id, i) =>
          lines.push(...way(places.get(id), places.get(part[(i + 1) % part.length]), cutOff.size)),
        );
      }
    }
    for (const fault of faults) {
      const line = svg("path", {class: "deaf", d: chord(places.get(fault.from) ?? 0, places.get(fault.to) ?? 0)});
      line.append(svg("title", {}, `node ${fault.to} does not hear node ${fault.from}`));
      lines.push(line);
    }
    this.#lines.replaceChildren(...lines);
  }

  #drawNodes(all, places, picture, cutOff) {
    const seen = new Set(all.map((node) => node.nodeId));
    for (const [id, drawn] of this.#drawn) {
      if (!seen.has(id)) {
        drawn.remove();
        this.#drawn.delete(id);
      }
    }
    const size = Math.max(9, Math.min(28, 330 / all.length));
    for (const node of all) {
      const drawn = this.#drawn.get(node.nodeId) ?? this.#create(node.nodeId);
      const turn = places.get(node.nodeId);
      const spot = on(node.isUp ? RADIUS : ABSENT_RADIUS, turn);
      const isKept = picture.links.peers.some((peer) => peer.nodeId === node.nodeId && peer.isQuarantined);
      drawn.style.transform = `translate(${spot.x}px, ${spot.y}px)`;
      drawn.classList.toggle("absent", !node.isUp);
      drawn.classList.toggle("self", node.nodeId === picture.status.node);
      drawn.classList.toggle("cut", cutOff.has(node.nodeId));
      drawn.setAttribute("aria-pressed", cutOff.has(node.nodeId));
      drawn.setAttribute("aria-disabled", !node.isUp);
      const since = node.sinceMs > 0 ? ` for ${length(picture.status.atMs - node.sinceMs)}` : "";
      const state = node.isUp ? "on the ring" : (isKept ? "kept away" : "absent") + (node.isSeen ? since : "");
      const [circle, , id, name, detail] = drawn.children;
      circle.setAttribute("r", size);
      setText(id, `${node.nodeId} `);
      const label = labelAt(turn, size, node.isUp);
      for (const [text, line] of [
        [name, 0],
        [detail, 1],
      ]) {
        text.setAttribute("x", label.x);
        text.setAttribute("y", label.y + line * 17);
        text.setAttribute("text-anchor", label.anchor);
      }
      const hasRoom = all.length <= LABELS_MAX;
      setText(name, hasRoom ? `${node.name || (node.isUp ? "" : state)} ` : "");
      const remark = !node.isUp && node.name ? state : node.nodeId === picture.status.node ? "this node" : "";
      const details = [node.isKeeper && "keeper", remark].filter(Boolean);
      // Labels beside the ring have room for one of them.
      setText(detail, !hasRoom ? "" : (label.anchor === "middle" ? details.join(", ") : (details[0] ?? "")));
    }
  }

  #create(id) {
    const drawn = svg(
      "g",
      {class: "node", role: "button", tabindex: 0, "data-node": id, "aria-describedby": "split-hint"},
      svg("circle"),
      svg("text", {class: "word"}, "Node "),
      svg("text", {class: "id", dy: "0.36em"}),
      svg("text", {class: "name"}),
      svg("text", {class: "detail"}),
    );
    const select = () => drawn.getAttribute("aria-disabled") === "true" || this.#onSelect(id);
    drawn.addEventListener("click", select);
    drawn.addEventListener("keydown", (event) => {
      if (event.key === "Enter" || event.key === " ") {
        event.preventDefault();
        select();
      }
    });
    this.#drawn.set(id, drawn);
    this.#nodes.append(drawn);
    return drawn;
  }
}

/** A point on a circle; `turn` is 0 at the top and grows clockwise to 1. */
function on(radius, turn) {
  const angle = turn * FULL_TURN;
  return {x: CENTRE.x + radius * Math.sin(angle), y: CENTRE.y - radius * Math.cos(angle)};
}

function chord(from, to) {
  const [a, b] = [on(RADIUS, from), on(RADIUS, to)];
  return `M${a.x} ${a.y}L${b.x} ${b.y}`;
}

/** The way of the token from one member to the next, with an arrow; straight through if the ring is split. */
function way(from, to, isSplit) {
  const [a, b] = [on(RADIUS, from), on(RADIUS, to)];
  const turns = (to - from + 1) % 1 || 1;
  if (isSplit) {
    return [svg("path", {class: "way", d: `M${a.x} ${a.y}L${b.x} ${b.y}`})];
  }
  const large = turns > 0.5 ? 1 : 0;
  const middle = on(RADIUS, from + turns / 2);
  const degrees = (from + turns / 2) * 360;
  return [
    svg("path", {class: "way", d: `M${a.x} ${a.y}A${RADIUS} ${RADIUS} 0 ${large} 1 ${b.x} ${b.y}`}),
    svg("path", {
      class: "arrow",
      d: "M-5 -6L5 0L-5 6",
      transform: `translate(${middle.x} ${middle.y}) rotate(${degrees})`,
    }),
  ];
}

/** Labels stand outside of the ring; those of absent nodes above or below, because there is no room beside them. */
function labelAt(turn, size, isUp) {
  const [x, y] = [Math.sin(turn * FULL_TURN), -Math.cos(turn * FULL_TURN)];
  if (!isUp) {
    return {x: 0, y: y < 0 ? -size - 26 : size + 20, anchor: "middle"};
  }
  const anchor = x > 0.25 ? "start" : x < -0.25 ? "end" : "middle";
  return {x: x * (size + 12), y: y < -0.9 ? -size - 26 : y > 0.9 ? size + 20 : y * (size + 12) - 2, anchor};
}
