// exam_panels.ts -- builds the HTML elements that fill the panels of the exam's page.
import { button, element } from "./dom";
import { Action, type ExamFacts } from "./exam_facts";

export type Act = (action: Action, argument: number) => void;

const LOOK_NODES = 1; // the inspection with CLUSTER NODES; must match ExamLook in lua/classroom/exam/exam.h

export const nameOf = (host: number): string => `n${host + 1}`;
export const cost = (points: number): string => `\u2212${points}`;

function group<K extends keyof HTMLElementTagNameMap>(tag: K, className: string, ...children: (Node | string)[]) {
  const made = element(tag, className);
  made.append(...children);
  return made;
}

function heading(text: string, scope: "row" | "col"): HTMLElement {
  return Object.assign(element("th", "", text), { scope });
}

/** Creates a button with an id, by which the focus is restored after the panel is rebuilt. */
function control(id: string, text: string, act: () => void): HTMLButtonElement {
  return Object.assign(button(text, act), { id });
}

export function alarmPanel(facts: ExamFacts): Node[] {
  const { alarm, isFailing, errorMinutes } = facts,
    errors = facts.errors.split("\n").filter(Boolean).join("; ");
  return [
    element("p", "time", facts.clock),
    group(
      "p",
      "failing",
      element("b", "", alarm),
      isFailing ? ` for ${errorMinutes} min` : `. The errors lasted for ${errorMinutes} min.`,
      element("span", "bad", errors && `Client error: ${errors}`),
    ),
    element("p", "remaining", `${facts.minutesLeft} min and ${facts.points} points left`),
  ];
}

export function nodesPanel(facts: ExamFacts, act: Act): Node[] {
  return facts.nodes.map(({ role, minutesAgo, looks }, host) => {
    const name = nameOf(host),
      select = control(name, "", () => act(Action.Node, host));
    const age = minutesAgo === undefined ? "" : minutesAgo > 0 ? `${minutesAgo} min ago` : "just now";
    select.append(element("b", "", name), " ", element("small", "", `${role}\n${age}`));
    select.ariaPressed = String(host === facts.host);
    const inspections = looks.map(({ title, price, isDone }, look) => {
      const inspect = control(`${name}-${title}`, title, () => act(Action.Look, host * looks.length + look));
      inspect.append(element("span", "", `${isDone ? "\u2713 " : ""}${cost(price)}`));
      inspect.ariaLabel = `${title} ${cost(price)}: inspect ${name}${isDone ? " again" : ""}`;
      inspect.disabled = facts.debriefing !== undefined;
      return inspect;
    });
    return group("div", "node", select, ...inspections);
  });
}

/** Builds the panel with the selected node's reply. Its earlier replies can be read again, free of any cost. */
export function replyPanel({ reply, nodes, host }: ExamFacts, act: Act): Node[] {
  if (!reply) return [element("h2", "", `${nameOf(host)} has not been inspected yet`)];
  const title = element("h2", "", `${nameOf(host)} at ${reply.clock}${reply.isStale ? ", may be stale" : ""}`);
  const kinds = nodes[host]!.looks.flatMap(({ title, isDone }, look) => {
    const read = control(`read-${title}`, title, () => act(Action.Read, look));
    read.ariaPressed = String(look === reply.look);
    read.ariaLabel = `Reread ${title}`;
    return isDone ? [read] : [];
  });
  const lines = group("pre", "", ...reply.lines.map(({ text, isBad }) => element("span", isBad ? "bad" : "", text)));
  lines.translate = false;
  if (reply.look === LOOK_NODES) lines.className = "columns";
  return [group("div", "buttons", title, ...kinds), lines];
}

export function flagsPanel({ nodes }: ExamFacts): Node[] {
  const words: Record<string, string> = { ".": "ok", "?": "PFAIL", "!": "FAIL" };
  const rows = nodes.map(({ flags }, host) => {
    const cells = nodes.map((_, other) => {
      const word = words[flags[other] ?? ""] ?? "";
      return element("td", host === other ? "self" : word.toLowerCase(), word);
    });
    return group("tr", "", heading(nameOf(host), "row"), ...cells);
  });
  return [
    element("caption", "", "Flags that the node of each row reports"),
    group("tr", "", element("td", "self"), ...nodes.map((_, host) => heading(nameOf(host), "col"))),
    ...rows,
  ];
}

function radios(name: string, labels: string[]): Node[] {
  return labels.map((label, index) => {
    const choice = Object.assign(element("input", ""), { type: "radio", name, value: String(index) });
    return group("label", "", choice, label);
  });
}

export const causesPanel = ({ causes }: ExamFacts): Node[] => radios("cause", causes);
export const hostsPanel = ({ nodes }: ExamFacts): Node[] => radios("host", [...nodes.keys()].map(nameOf));

export function resultsPanel({ repairs }: ExamFacts): Node[] {
  const titles = ["Results", "Lost writes", "Errors end after", "Actions"];
  const rows = repairs.map(({ isReal, script, trouble, lost, after, actions }, i) => {
    const what = heading(isReal ? "Applied" : `Trial ${i + 1}`, "row");
    what.append(element("code", "", script), element("span", "bad", trouble));
    return group(
      "tr",
      "",
      what,
      element("td", lost > 0 ? "bad" : "", String(lost)),
      after === undefined ? element("td", "bad", "never") : element("td", "", `${Math.floor(after)} s`),
      element("td", "", String(actions)),
    );
  });
  return rows.length > 0 ? [group("tr", "", ...titles.map((title) => heading(title, "col"))), ...rows] : [];
}

const verdict = ({ points, rules }: ExamFacts): string => (points >= rules.pass ? "passed" : "failed");

export function scorePanel(facts: ExamFacts): Node[] {
  const { points, rules, items, debriefing } = facts,
    note = debriefing ? `of ${rules.most}, ${verdict(facts)}` : `of ${rules.most} left\n${rules.pass} to pass`;
  const rows = items.map(({ text, points }) => {
    const signed =
      points === undefined ? "graded at the end" : points < 0 ? cost(-points) : points ? `+${points}` : "0";
    return group("tr", "", heading(text, "row"), element("td", "", signed));
  });
  return [
    group("div", "", element("h2", "", "Points"), element("p", "total", String(points)), element("small", "", note)),
    group("table", "", ...rows),
  ];
}

export function nightPanel({ night, repairs }: ExamFacts): Node[] {
  const percent = (time: number): string =>
    `${Math.min((100 * (time - night.from)) / (night.until - night.from), 100)}%`;
  const mark = ({ time }: { time: number }): HTMLElement => {
    const made = element("i", "");
    made.style.left = percent(time);
    return made;
  };
  const errors = element("b", "");
  errors.style.width = percent(night.errorsEnd);
  const clocks = [night.fromClock, night.untilClock].map((clock) => element("span", "", clock.slice(0, 5)));
  const rows: [string, HTMLElement[]][] = [
    ["Time", clocks],
    ["Failed requests", [errors]],
    ["Inspections", night.looks.map(mark)],
    ["Repairs", repairs.map(mark)],
  ];
  return rows.flatMap(([name, marks]) => [element("small", "", name), group("div", "", ...marks)]);
}

export function debriefingPanel(facts: ExamFacts, download: () => void, replay: () => void): Node[] {
  const { debriefing, diagnosis, points, rules } = facts;
  if (!debriefing) return [];
  const { truth, answer, reason, script, outcome } = debriefing,
    part = (title: string, ...rest: Node[]): Node[] => [element("h3", "", title), ...rest];
  return [
    element("h2", "", `The exam is over: ${points} of ${rules.most} points, ${verdict(facts)}`),
    ...part("What was broken", element("p", "", truth)),
    ...(diagnosis ? [element("p", "", `Your diagnosis: ${diagnosis}.`)] : []),
    ...(answer ? [element("p", "", answer)] : []),
    ...(reason ? part("Why the errors continue", element("p", "", reason)) : []),
    ...(script ? part("A repair that would have worked", element("pre", "", script), element("p", "", outcome)) : []),
    group(
      "div",
      "buttons",
      control("submit", "Download the record", download),
      control("replay", "Replay the night", replay),
    ),
  ];
}
