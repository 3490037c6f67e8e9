// main.ts -- starts a page. A page consists of its run as JSON and this player; nothing is fetched and nothing is sent.
import { readAddress } from "./address";
import { element } from "./dom";
import { Exam } from "./exam";
import { createMeasure, loadFonts } from "./fonts";
import { type Slotscope, startModule } from "./module";
import { Player } from "./player";
import { printAsSlides } from "./print";
import { type RunData, Session } from "./session";
import { StartCluster } from "./start_cluster";
import { startTheme } from "./theme";
import { followZoom } from "./zoom";

declare global {
  interface Window {
    /** For tests and benchmarks. */
    slotscope: Slotscope & { player: Player };
  }
}

const cluster = document.getElementById("cluster");

async function loadModule(): Promise<Slotscope> {
  const measure = createMeasure(document.createElement("canvas").getContext("2d")!);
  const textWidth = (face: number, size: number, chars: number, count: number): number =>
    measure(slotscope, face, size, chars, count);
  const [slotscope]: [Slotscope, unknown] = await Promise.all([startModule({ textWidth }), loadFonts()]);
  return slotscope;
}

function reportLoadFailure(error: unknown): never {
  const text =
    "The simulator cannot start. It needs a current browser with WebAssembly, and a content security policy " +
    "must allow 'wasm-unsafe-eval' and fonts from data: URLs.";
  if (cluster) cluster.querySelector("figcaption")!.textContent = text;
  else document.body.append(Object.assign(element("p", "message", text), { role: "alert" }));
  throw error;
}

function play(slotscope: Slotscope, session: Session): void {
  const player = new Player(session);
  player.start();
  printAsSlides(session);
  window.slotscope = Object.assign(slotscope, { player });
}

function replayExam(slotscope: Slotscope, trace: Uint8Array, from: number, examRecord: string): void {
  const seed = String(readAddress(location.hash).seed),
    session = new Session(slotscope, {
      name: "exam",
      title: "The night of the exam",
      seed,
      settings: {},
      from,
      plays: !readAddress(location.hash).time || undefined,
      examRecord,
    });
  session.run.trace = trace;
  play(slotscope, session);
}

/** Starts the run that the page contains. The only page without a run is the site's exam. */
async function begin(): Promise<void> {
  const run = document.getElementById("run"),
    slotscope = await loadModule().catch(reportLoadFailure);
  const data = run && (JSON.parse(run.textContent!) as RunData);
  if (data && cluster) new StartCluster(slotscope, data, cluster).start();
  else if (data) play(slotscope, new Session(slotscope, data));
  else await new Exam(slotscope, (...replay) => replayExam(slotscope, ...replay)).start();
}

if (!cluster) startTheme(); // the start page has site.js for that
followZoom();
void begin();
