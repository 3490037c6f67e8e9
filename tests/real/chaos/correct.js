// Saves orders with a write that is safe to repeat, until a replica has confirmed it. Damage: a confirmed order is missing.
const { Command } = require("ioredis");
const { PAUSE_MS, connect, isRunning, retry, run, sleep } = require("./common.js");

run(async () => {
  const cluster = await connect("orders");
  const reload = () => cluster.refreshSlotsCache();
  const keyOf = (/** @type {number} */ order) => `orders:${order % 8}`;

  // WAIT must follow on the connection of the write. A pipeline of the cluster would redirect the write without it.
  async function save(/** @type {number} */ order) {
    const [address] = cluster.slots[new Command("hlen", [keyOf(order)]).getSlot()];
    const primary = cluster.nodes().find((/** @type {any} */ { options }) => `${options.host}:${options.port}` === address);
    if (!primary) throw new Error(`no connection to ${address}`);
    const [[writeError], [waitError, copies]] = await primary.pipeline().hset(keyOf(order), order, "paid").wait(1, 500).exec();
    if (writeError || copies < 1 || waitError) throw writeError ?? waitError ?? new Error("no replica has the order");
  }

  let saved = 0;
  let slowest = 0; // seconds
  for (; isRunning(); saved++) {
    const start = Date.now();
    await retry(() => save(saved), reload);
    slowest = Math.max(slowest, (Date.now() - start) / 1000);
    await sleep(PAUSE_MS);
  }
  let found = 0;
  for (let order = 0; order < 8; order++) found += await retry(() => cluster.hlen(keyOf(order)), reload);
  return { saved, slowest, damage: Math.abs(saved - found) };
});
