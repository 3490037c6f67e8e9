// address.ts -- reads and writes the page's URL fragment, which holds the moment: #t=19.5&seed=3&set=T:2s, or #beat=5.
// `edit` opens the playground. `script` is a scenario, which also opens there unless the address has `play`.
// `work` holds the actions of free play, and `crash` names a node of free play that crashes at once.
import { bytesOf } from "./module";

export interface Address {
  time: number | null;
  beat: number; // the beat to show, from 1; 0 if the URL names none
  seed: bigint | null;
  settings: Map<string, string>;
  isEditing: boolean;
  script: string | null; // a scenario's source, deflated and in base64url
  work: string | null; // the user's actions in free play, deflated and in base64url
  name: string | null; // the script's file name
  crash: string | null;
  request: string | null; // tried at `time`, such as "GET:cart:mia"
}

/** The beat of #beat=last, as in viz/web/lesson.c. */
export const BEAT_LAST = 1_000_000;
const TIME_MAX = 48 * 86400; // seconds in the longest possible run
export const SCRIPT_BYTES_MAX = 1 << 20; // must equal SOURCE_MAX in lua/host/host.h

export function readSeed(text: string): bigint | null {
  return /^\d{1,20}$/.test(text) && BigInt(text) < 2n ** 64n ? BigInt(text) : null;
}

export function readAddress(hash: string): Address {
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const settings = new Map<string, string>();
  for (const pair of fields.getAll("set")) {
    const colon = pair.indexOf(":");
    if (colon > 0) settings.set(pair.slice(0, colon), pair.slice(colon + 1));
  }
  const time = Number.parseFloat((fields.get("t") ?? "").replace(",", "."));
  const beat = fields.get("beat") ?? "";
  const name = fields.get("name") ?? "";
  const request = fields.get("request") ?? "";
  return {
    time: Number.isNaN(time) ? null : Math.min(Math.max(time, 0), TIME_MAX),
    beat: beat === "last" ? BEAT_LAST : /^\d{1,6}$/.test(beat) ? Number(beat) : 0,
    seed: readSeed(fields.get("seed") ?? ""),
    settings,
    isEditing: fields.has("edit") || (fields.has("script") && !fields.has("play")),
    work: fields.get("work"),
    script: fields.get("script"),
    crash: fields.get("crash"),
    request: /^(GET|SET):./.test(request) ? request : null,
    name: /^[^/\\\p{C}]{1,100}$/u.test(name) ? name : null,
  };
}

export function writeAddress(address: Partial<Address>): string {
  const { beat = 0, time = null, seed = null, settings = [], name, script, work, request, isEditing } = address,
    fields = new URLSearchParams();
  if (beat > 0) fields.set("beat", String(beat));
  else if (time !== null) fields.set("t", time.toFixed(9).replace(/\.?0+$/, ""));
  if (request && fields.has("t")) fields.set("request", request);
  if (seed !== null) fields.set("seed", String(seed));
  for (const [setting, value] of settings) fields.append("set", `${setting}:${value}`);
  if (name) fields.set("name", name);
  if (script) fields.set("script", script);
  if (work) fields.set("work", work);
  const parts = [
    isEditing && !script ? "edit" : "",
    script && !isEditing ? "play" : "",
    fields.toString().replaceAll("%3A", ":"),
  ];
  return `#${parts.filter((part) => part !== "").join("&")}`;
}

/** Returns the URL fragment `hash` with its beat replaced. */
export function withBeat(hash: string, beat: number): string {
  const others = hash.split(/[#&]/).filter((field) => field !== "" && !/^(beat|t|request)=/.test(field));
  return `#${[`beat=${beat}`, ...others].join("&")}`;
}

/** Returns the URL fragment `hash` without the actions of a link and their moment. */
export const withoutWork = (hash: string): string =>
  hash.replace(/(^#|&)(work|t|request)=[^&]*/g, "").replace(/^[#&]?/, "#");

export function setAddress(address: string, isNewEntry: boolean): void {
  try {
    if (isNewEntry) history.pushState(null, "", address);
    else history.replaceState(null, "", address);
  } catch {
    // Ignore the error: browsers limit how often the URL may change, and a sandboxed frame cannot change it.
  }
}

/** Encodes a text for a link: UTF-8, deflated, in base64url. */
export async function packText(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Decodes a text from a link. A short link can inflate to gigabytes, so it reads small pieces and stops at a limit. */
export async function unpackText(
  packed: string,
  what: "script" | "record",
): Promise<{ text: string } | { problem: string }> {
  const damaged = { problem: `The ${what} in this link is damaged or incomplete. Ask for the whole link again.` };
  try {
    const bytes = bytesOf(packed.replaceAll("-", "+").replaceAll("_", "/"));
    const reader = inPieces(bytes).pipeThrough(new DecompressionStream("deflate-raw")).getReader();
    const decoder = new TextDecoder("utf-8", { fatal: true });
    let text = "";
    for (let size = 0; size <= SCRIPT_BYTES_MAX;) {
      const { done, value } = await reader.read();
      text += decoder.decode(value, { stream: !done });
      if (done) return text.includes("\0") ? damaged : { text };
      size += value.length;
    }
    await reader.cancel();
    return { problem: `The ${what} in this link is larger than 1 MiB, which is the limit.` };
  } catch {
    return damaged;
  }
}

function inPieces(bytes: Uint8Array<ArrayBuffer>): ReadableStream<BufferSource> {
  const size = 1024;
  let at = 0;
  return new ReadableStream({
    pull(controller) {
      if (at >= bytes.length) return controller.close();
      controller.enqueue(bytes.subarray(at, at + size));
      at += size;
    },
  });
}
