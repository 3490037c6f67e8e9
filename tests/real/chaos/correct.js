// Saves orders with a write that is safe to repeat, until a replica has confirmed it. Damage: a confirmed order is missing.
const { PAUSE_MS, connect, isRunning, retry, run, sleep } = require("./common.js");

run(async () => {
  const cluster = await connect("orders");
  const reload = () => cluster.refreshSlotsCache();
  const keyOf = (order) => `orders:${order % 8}`;

  // The pipeline keeps WAIT on the connection of the write.
  async function save(order) {
    const [[writeError], [waitError, copies]] = await cluster.pipeline().sadd(keyOf(order), order).wait(1, 500).exec();
    if (writeError || copies < 1 || waitError) throw writeError ?? waitError ?? new Error("no replica has the order");
  }

  let saved = 0;
  for (; isRunning(); saved++) {
    await retry(() => save(saved), reload);
    await sleep(PAUSE_MS);
  }
  let found = 0;
  for (let order = 0; order < 8; order++) found += await retry(() => cluster.scard(keyOf(order)), reload);
  return { saved, damage: Math.abs(saved - found) };
});
