// main.ts -- starts a page. A page consists of its run as JSON and this player; nothing is fetched and nothing is sent.
import { createMeasure, loadFonts } from "./fonts";
import { readModule, type Slotscope } from "./module";
import { Player } from "./player";
import { type RunData, Session } from "./session";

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

async function begin(): Promise<void> {
  const data = JSON.parse(document.getElementById("run")!.textContent!) as RunData;
  const slotscope = await loadModule(),
    player = new Player(new Session(slotscope, data));
  player.start();
  window.slotscope = Object.assign(slotscope, { player });
}

void begin();
