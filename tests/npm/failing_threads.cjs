// failing_threads.cjs -- makes the npm package's threads of the role FAILING_ROLE fail; jobs.py preloads it into each.
//
// FAILURE is "refuse" (Node.js cannot create the thread), "throw" or "exit" (it ends before it takes work), or "die" (it
// ends in place of sending its exit status, or the result of its second task).
const threads = require("node:worker_threads");

const { FAILING_ROLE, FAILURE } = process.env;

if (FAILURE === "refuse") {
  threads.Worker = class extends threads.Worker {
    constructor(path, options) {
      if (options.workerData.role === FAILING_ROLE) throw new Error("EAGAIN");
      super(path, options);
    }
  };
}

if (threads.workerData?.role === FAILING_ROLE) {
  if (FAILURE === "throw") throw new RangeError("out of memory");
  if (FAILURE === "exit") process.exit(0);
  const { port } = threads.workerData;
  const send = port.postMessage.bind(port);
  let results = 0;
  port.postMessage = (message, transfers) => {
    if (message.kind === "exit" || (message.kind === "ended" && ++results === 2)) process.exit(0);
    send(message, transfers);
  };
}
