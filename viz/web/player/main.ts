// main.ts -- starts a page. A page consists of its run as JSON and this player; nothing is fetched and nothing is sent.
import { readAddress } from "./address";
import { element } from "./dom";
import { Exam } from "./exam";
import { createMeasure, loadFonts } from "./fonts";
import { readModule, type Slotscope } from "./module";
import { Player } from "./player";
import { type RunData, Session } from "./session";
import { startTheme } from "./theme";

declare global {
  interface Window {
    /** For tests and benchmarks. */
    slotscope: Slotscope & { player: Player };
  }
}

async function loadModule(): Promise<Slotscope> {
  const measure = createMeasure(document.createElement("canvas").getContext("2d")!);
  const textWidth = (face: number, size: number, chars: number, count: number): number =>
    measure(slotscope, face, size, chars, count);
  const [slotscope]: [Slotscope, unknown] = await Promise.all([
    readModule().then((wasmBinary) => createSlotscope({ textWidth, wasmBinary })),
    loadFonts(),
  ]);
  return slotscope;
}

function reportLoadFailure(error: unknown): never {
  const text =
    "The simulator cannot start. It needs a current browser with WebAssembly, and a content security policy " +
    "must allow 'wasm-unsafe-eval' and fonts from data: URLs.";
  document.body.append(Object.assign(element("p", "message", text), { role: "alert" }));
  throw error;
}

function play(slotscope: Slotscope, session: Session): void {
  const player = new Player(session);
  player.start();
  window.slotscope = Object.assign(slotscope, { player });
}

function replayExam(slotscope: Slotscope, trace: Uint8Array, from: number): void {
  const seed = String(readAddress(location.hash).seed),
    session = new Session(slotscope, {
      name: "exam",
      title: "The night of the exam",
      seed,
      settings: {},
      from,
      plays: true,
    });
  session.run.trace = trace;
  play(slotscope, session);
}

/** Starts the run that the page contains. The only page without a run is the site's exam. */
async function begin(): Promise<void> {
  const run = document.getElementById("run"),
    slotscope = await loadModule().catch(reportLoadFailure);
  if (run) play(slotscope, new Session(slotscope, JSON.parse(run.textContent!) as RunData));
  else await new Exam(slotscope, (trace, from) => replayExam(slotscope, trace, from)).start();
}

startTheme();
void begin();
