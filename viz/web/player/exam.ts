// exam.ts -- the exam in a page (docs/howto/exam.md). site_exam.ts has its HTML, and viz/web/exam.c its rules.
import { readAddress } from "./address";
import { element, setText } from "./dom";
import { download } from "./download";
import { Action, type ExamFacts } from "./exam_facts";
import * as panels from "./exam_panels";
import { chooseSeed, emptyExam, loadExam, randomSeed, saveExam } from "./exam_saved";
import { readJson, type Slotscope, withText } from "./module";
import { Progress } from "./progress";
import { keepStudent, readStudent } from "./student";

/** Shows a trace on the run screen, from a virtual time. */
export type Replay = (trace: Uint8Array, from: number) => void;

const part = <T extends HTMLElement = HTMLButtonElement>(id: string): T => document.getElementById(id) as T;
const pause = (ms: number): Promise<void> => new Promise((next) => setTimeout(next, ms));
const busyTexts: Partial<Record<Action, string>> = {
  [Action.Look]: "Waiting for the node.",
  [Action.Try]: "Simulating the repair on a copy.",
  [Action.Repair]: "Simulating the repair.",
};

/** Shows a status text and waits until it is painted, because a simulation then blocks the page. The timeout is for
 * hidden tabs, which paint nothing. */
async function showBusy(text: string): Promise<void> {
  part("busy").textContent = text;
  await Promise.race([new Promise(requestAnimationFrame), pause(100)]);
  await pause(0);
}

export class Exam {
  private readonly seed = chooseSeed();
  private readonly script = part<HTMLTextAreaElement>("script");
  private readonly student = part<HTMLInputElement>("student");
  private readonly shown = new Map<string, string>(); // the HTML of each panel
  private facts!: ExamFacts;
  private isBusy = false;

  constructor(
    private readonly slotscope: Slotscope,
    private readonly showTrace: Replay,
  ) {}

  async start(): Promise<void> {
    const { slotscope, seed } = this,
      saved = loadExam(seed),
      isMistyped = /[#&]seed=/.test(location.hash) && readAddress(location.hash).seed === null;
    new Progress(); // its constructor makes this page's links carry the course progress
    await showBusy("Preparing the exam.");
    const problem = slotscope.UTF8ToString(withText(slotscope, saved.record, (at) => slotscope._page_exam_open(at)));
    this.script.value = saved.draft;
    part<HTMLInputElement>("seed").value = String(seed);
    this.read();
    part("causes").append(...panels.causesPanel(this.facts));
    if (this.facts.hostsPerCause > 1) part("hosts").append(...panels.hostsPanel(this.facts));
    else part("hosts").hidden = true;
    setText(part("rules"), this.facts.rules.summary);
    setText(part("attempt"), `Attempt ${this.facts.attempt}`);
    this.student.value = this.facts.name || readStudent();
    this.show();
    this.listen();
    part("exam").hidden = false;
    if (problem !== "") part("busy").textContent = `The saved exam was restored only in part: ${problem}`;
    if (isMistyped)
      part("busy").textContent =
        `The seed in the address is not a whole number below 2^64. This exam has seed ${seed}.`;
  }

  private listen(): void {
    const onClick = (id: string, act: () => unknown): void => part(id).addEventListener("click", act);
    onClick("diagnose", () => this.act(Action.Cause, this.selectedChoice()));
    onClick("try", () => this.act(Action.Try));
    onClick("repair", () => this.act(Action.Repair));
    onClick("cancel", () => this.act(Action.Script).then(() => part("repair").focus()));
    onClick("download", () => this.download());
    onClick("another", () => location.assign(`#seed=${randomSeed()}`));
    onClick("again", () => {
      const { nextAttempt } = this.facts;
      if (!confirm(`Discard this exam, and start attempt ${nextAttempt} of seed ${this.seed}?`)) return;
      saveExam(this.seed, emptyExam(this.seed, nextAttempt));
      location.reload();
    });
    for (const id of ["causes", "hosts"]) part(id).addEventListener("change", () => this.showCauses());
    this.student.addEventListener("change", () => this.recordName());
    part("choose").addEventListener("submit", (event) => {
      event.preventDefault();
      location.assign(`#seed=${part<HTMLInputElement>("seed").value}`);
    });
    this.script.addEventListener("input", () => (this.facts.asks ? void this.act(Action.Script) : this.save()));
    // Reload when the user opens another seed, or goes back from the replay.
    window.addEventListener("popstate", () => location.reload());
  }

  // --- actions ---

  private async act(action: Action, argument = 0): Promise<void> {
    if (this.isBusy) return;
    const { slotscope, script } = this,
      typed = script.value,
      needsScript = action === Action.Try || action === Action.Repair;
    const busyText = action === Action.Repair && !this.facts.asks ? undefined : busyTexts[action];
    this.isBusy = true;
    if (busyText) await showBusy(busyText);
    const begun = performance.now(),
      isPossible = !needsScript || withText(slotscope, typed, (text) => slotscope._page_exam_set_script(text));
    const step = isPossible ? slotscope._page_exam_act(action, argument) : 0;
    this.read();
    if (busyText && step > 0) await pause(step - ((performance.now() - begun) % step));
    // If the C code has translated the typed Redis commands to Lua, show the translation.
    if (needsScript && isPossible && script.value === typed && typed !== this.facts.script)
      script.value = this.facts.script;
    this.isBusy = false;
    this.show();
    if (action === Action.Look) part("reply").scrollIntoView({ block: "nearest" });
    if (action === Action.Try) part("results").scrollIntoView({ block: "nearest" });
    if (action === Action.Cause) script.focus();
    if (step > 0 && this.facts.debriefing) part("debriefing").focus();
  }

  /** Reads the exam's state and saves it, so that an action is saved before its result is shown. */
  private read(): void {
    this.facts = readJson<ExamFacts>(this.slotscope, this.slotscope._page_exam());
    this.save();
  }

  private save(): void {
    const isStored = saveExam(this.seed, { record: this.facts.record, draft: this.script.value });
    const where = isStored ? "The exam is saved in this browser." : "The exam is lost when you close this tab.";
    setText(part("saved"), `${where} To submit it, download the record.`);
  }

  private recordName(): void {
    const { slotscope, student } = this,
      name = student.value.trim();
    const isTaken = withText(slotscope, name, (text) => slotscope._page_exam_set_name(text));
    this.read();
    student.setCustomValidity(isTaken || name === "" ? "" : this.facts.message);
    if (isTaken) keepStudent(name);
  }

  private download(): void {
    this.recordName();
    if (this.student.reportValidity()) download(this.facts.fileName, this.facts.record, "text/plain");
  }

  private replay(): void {
    const { slotscope } = this,
      size = slotscope._malloc(4),
      bytes = slotscope._page_exam_trace(size);
    const trace = slotscope.HEAPU8.slice(bytes, bytes + slotscope.HEAPU32[size >> 2]!);
    slotscope._free(size);
    history.pushState(history.state, "", location.hash);
    document.body.replaceChildren();
    document.querySelector("link[href='site.css']")?.remove();
    this.showTrace(trace, this.facts.night.replay);
  }

  // --- the page ---

  private show(): void {
    const { facts } = this,
      focused = document.activeElement?.id ?? "",
      act: panels.Act = (action, argument) => void this.act(action, argument);
    const [submit, replay] = [() => this.download(), () => this.replay()];
    this.fill("alarm", panels.alarmPanel(facts));
    this.fill("debriefing", panels.debriefingPanel(facts, submit, replay));
    this.fill("nodes", panels.nodesPanel(facts, act));
    this.fill("reply", panels.replyPanel(facts, act));
    this.fill("flags", panels.flagsPanel(facts));
    this.fill("results", panels.resultsPanel(facts));
    this.fill("score", panels.scorePanel(facts));
    this.fill("night", panels.nightPanel(facts));
    part("night").ariaLabel =
      `The night: errors for ${facts.errorMinutes} min, inspections: ${facts.night.looks.length}, repairs: ${facts.repairs.length}`;
    part("debriefing").hidden = !facts.debriefing;
    part("busy").textContent = "";
    this.showCauses();
    this.showRepair();
    if (focused !== "") document.getElementById(focused)?.focus({ preventScroll: true });
  }

  /** Replaces a panel's contents only if they have changed, so that it keeps its selection and is not read aloud
   * again. */
  private fill(id: string, children: Node[]): void {
    const holder = element("div", "");
    holder.append(...children);
    if (this.shown.get(id) === holder.innerHTML) return;
    this.shown.set(id, holder.innerHTML);
    part(id).replaceChildren(...children);
  }

  /** Returns the index of the selected diagnosis; NaN until both the cause and the node are selected. */
  private selectedChoice(): number {
    const selected = (id: string): number => Number(part(id).querySelector<HTMLInputElement>(":checked")?.value);
    const { hostsPerCause } = this.facts;
    return selected("causes") * hostsPerCause + (hostsPerCause > 1 ? selected("hosts") : 0);
  }

  private showCauses(): void {
    const { chosen, hostsPerCause, debriefing, rules } = this.facts,
      isClosed = chosen !== undefined || debriefing !== undefined;
    const close = (id: string, checked: number): void => {
      for (const [index, input] of part(id).querySelectorAll("input").entries())
        Object.assign(input, { disabled: true, checked: index === checked });
    };
    if (isClosed) {
      close("causes", Math.floor((chosen ?? NaN) / hostsPerCause));
      close("hosts", (chosen ?? NaN) % hostsPerCause);
    }
    setText(part("cause-prices"), `Correct: +${rules.right}, wrong: ${panels.cost(rules.wrong)}, one answer`);
    setText(part("diagnose"), chosen === undefined ? "Submit the diagnosis" : "It is graded at the end");
    part("diagnose").disabled = isClosed || Number.isNaN(this.selectedChoice());
    part("diagnose").hidden = debriefing !== undefined;
  }

  private showRepair(): void {
    const { host, examples, message, asks, debriefing, rules } = this.facts;
    this.script.placeholder = `For example:\n${examples}`;
    this.script.readOnly = part("try").disabled = part("repair").disabled = debriefing !== undefined;
    const target = `A command of Redis goes to ${panels.nameOf(host)}, unless it begins with redis-cli -h NODE.`;
    setText(part("script-hint"), `Lua, or commands of Redis. ${target}`);
    setText(part("problem"), message);
    setText(part("try"), `Try it on a copy (${panels.cost(rules.trial)})`);
    setText(part("repair"), asks ? "Confirm and finish" : "Apply the repair");
    part("try").hidden = asks;
    part("cancel").hidden = !asks;
  }
}
