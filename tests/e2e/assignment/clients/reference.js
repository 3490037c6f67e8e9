// A second solution of the assignment, which shares no code or structure with reference.py.
"use strict";
const net = require("node:net");
const readline = require("node:readline");

/** @typedef {string | null | Error | any[]} Reply */

/**
 * Parses one reply, or returns undefined if it is incomplete.
 * @param {Buffer} bytes
 * @param {number} at
 * @returns {[Reply, number] | undefined}
 */
function parse(bytes, at) {
  const end = bytes.indexOf("\r\n", at);
  if (end < 0) return undefined;
  const [kind, text] = [String.fromCharCode(bytes[at]), bytes.toString("utf8", at + 1, end)];
  let next = end + 2;
  if (kind === "-") return [new Error(text), next];
  if (kind === "+" || kind === ":") return [text, next];
  const size = Number(text);
  if (size < 0) return [null, next];
  if (kind === "$") return bytes.length < next + size + 2 ? undefined : [bytes.toString("utf8", next, next + size), next + size + 2];
  const items = [];
  while (items.length < size) {
    const item = parse(bytes, next);
    if (!item) return undefined;
    items.push(item[0]);
    next = item[1];
  }
  return [items, next];
}

/**
 * Sends the commands as a pipeline on a new connection. Resolves to the last reply, or to why there is none.
 * @param {string} address
 * @param {string[][]} commands
 * @returns {Promise<{ reply: Reply } | { wasSent: boolean }>}
 */
function pipeline(address, commands) {
  return new Promise((resolve) => {
    const [host, port] = address.split(":");
    let [bytes, wasSent] = [Buffer.alloc(0), false];
    const socket = net.connect(Number(port), host, () => {
      wasSent = true;
      socket.write(commands.map((words) => `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join("")}`).join(""));
    });
    socket.setTimeout(1500, () => socket.destroy());
    socket.on("error", () => {});
    socket.on("close", () => resolve({ wasSent }));
    socket.on("data", (/** @type {Buffer} */ data) => {
      bytes = Buffer.concat([bytes, data]);
      const replies = parse(Buffer.concat([Buffer.from(`*${commands.length}\r\n`), bytes]), 0);
      if (!replies) return;
      resolve({ reply: /** @type {Reply[]} */ (replies[0])[commands.length - 1] });
      socket.destroy();
    });
  });
}

/** @param {string} key */
function slotOf(key) {
  let crc = 0;
  for (const byte of Buffer.from(/^[^{]*\{([^}]+)\}/.exec(key)?.[1] ?? key)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return crc & 16383;
}

const seeds = String(process.env.SLOTSCOPE_NODES).split(",");
const owners = new Array(16384).fill(seeds[0]);

/** Asks all nodes at once for CLUSTER NODES, and takes the first reply. */
async function refresh() {
  const lists = seeds.map(async (address) => {
    const result = await pipeline(address, [["CLUSTER", "NODES"]]);
    return "reply" in result ? String(result.reply) : Promise.reject(new Error("no reply"));
  });
  const list = await new Promise((resolve) => {
    for (const each of lists) each.then(resolve, () => {});
    Promise.allSettled(lists).then(() => resolve(""));
  });
  for (const line of list.split("\n")) {
    const fields = line.split(" ");
    for (const range of fields.slice(8).filter((/** @type {string} */ field) => /^\d/.test(field))) {
      const [first, last = first] = range.split("-").map(Number);
      owners.fill(fields[1].split("@")[0], first, last + 1);
    }
  }
}

/** @param {string[]} words */
async function execute(words) {
  const slot = slotOf(words[1]);
  let asked = "";
  for (let pause = 20, deadline = Date.now() + 10000; Date.now() < deadline; ) {
    const result = await pipeline(asked || owners[slot], asked ? [["ASKING"], words] : [words]);
    asked = "";
    if ("reply" in result) {
      const { reply } = result;
      if (!(reply instanceof Error)) return [reply].flat().map((value) => value ?? "nil").join(" ");
      const [kind, , address] = reply.message.split(" ");
      if (kind === "MOVED") owners[slot] = address;
      if (kind === "ASK") asked = address;
      if (kind === "MOVED" || kind === "ASK") continue;
      if (kind !== "TRYAGAIN" && kind !== "CLUSTERDOWN") return `ERROR ${reply.message}`;
    } else if (result.wasSent && words[0] === "INCR") {
      return "UNKNOWN the connection has ended";
    }
    await new Promise((resolve) => setTimeout(resolve, pause));
    pause = Math.min(2 * pause, 500);
    await refresh();
  }
  return "ERROR the cluster does not serve";
}

async function main() {
  await refresh();
  for await (const line of readline.createInterface({ input: process.stdin })) console.log(await execute(line.split(" ")));
}
main();
