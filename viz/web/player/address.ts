// address.ts -- the page's address keeps the moment: #t=19.5&seed=3&set=T:2s, or #beat=5 in lesson mode
export interface Moment {
  time: number | null;
  beat: number; // from 1; 0: none
  seed: bigint | null;
  settings: Map<string, string>;
}

export function readAddress(hash: string): Moment {
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const settings = new Map<string, string>();
  for (const pair of fields.getAll("set")) {
    const colon = pair.indexOf(":");
    if (colon > 0) settings.set(pair.slice(0, colon), pair.slice(colon + 1));
  }
  const time = Number.parseFloat((fields.get("t") ?? "").replace(",", "."));
  const seed = fields.get("seed") ?? "";
  const beat = fields.get("beat") ?? "";
  return {
    time: Number.isNaN(time) ? null : Math.max(time, 0),
    beat: /^\d{1,6}$/.test(beat) ? Number(beat) : 0,
    seed: /^\d{1,19}$/.test(seed) ? BigInt(seed) : null,
    settings,
  };
}

export function writeAddress(moment: Moment): string {
  const fields = new URLSearchParams();
  if (moment.beat > 0) fields.set("beat", String(moment.beat));
  else if (moment.time !== null) fields.set("t", moment.time.toFixed(3).replace(/\.?0+$/, ""));
  if (moment.seed !== null) fields.set("seed", String(moment.seed));
  for (const [name, value] of moment.settings) fields.append("set", `${name}:${value}`);
  return `#${fields.toString().replaceAll("%3A", ":")}`;
}

/** The same address at another beat. */
export function withBeat(hash: string, beat: number): string {
  const others = hash.split(/[#&]/).filter((field) => field !== "" && !/^(beat|t)=/.test(field));
  return `#${[`beat=${beat}`, ...others].join("&")}`;
}
