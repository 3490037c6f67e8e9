// The real ioredis with its default settings, behind the line protocol of the assignment.
"use strict";
const readline = require("node:readline");
const { Cluster } = require("ioredis");

async function main() {
  const cluster = new Cluster(String(process.env.SLOTSCOPE_NODES).split(","));
  cluster.on("error", () => {});
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [command, ...words] = line.split(" ");
    try {
      console.log([await cluster.call(command.toLowerCase(), ...words)].flat().map((value) => value ?? "nil").join(" "));
    } catch (error) {
      console.log(`ERROR ${error}`);
    }
  }
  cluster.disconnect();
}
main();
