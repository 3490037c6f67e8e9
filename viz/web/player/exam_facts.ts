// exam_facts.ts -- the types of the exam's state and actions, as viz/web/exam.c defines them. Times are virtual
// seconds.

/** The student's actions. The values must match EXAM_SCREEN_* in viz/screens/exam/screen.h. */
export enum Action {
  Node = 1,
  Look,
  Read,
  Cause,
  Script,
  Try,
  Repair,
}

export interface NodeFacts {
  role: string;
  flags: string; // this node's view of each node: "." ok, "?" PFAIL, "!" FAIL, " " nothing; "" without a reply
  minutesAgo?: number;
  looks: { title: string; price: number; isDone: boolean }[];
}

export interface ExamFacts {
  record: string;
  name: string;
  fileName: string;
  attempt: number;
  nextAttempt: number;
  message: string;
  clock: string;
  minutesLeft: number;
  alarm: string;
  isFailing: boolean;
  errorMinutes: number;
  errors: string;
  nodes: NodeFacts[];
  host: number; // the selected node
  reply?: { look: number; clock: string; isStale: boolean; lines: { text: string; isBad: boolean }[] };
  causes: string[];
  hostsPerCause: number; // how many nodes the student can choose for a cause; 1 if each cause already names its node
  chosen?: number; // the student's diagnosis, encoded as cause * hostsPerCause + host
  diagnosis?: string;
  script: string;
  examples: string;
  asks: boolean; // the repair awaits the user's confirmation
  repairs: {
    time: number;
    isReal: boolean;
    script: string;
    trouble: string;
    lost: number;
    actions: number;
    after?: number;
  }[];
  rules: { most: number; pass: number; trial: number; right: number; wrong: number; summary: string };
  points: number;
  items: { text: string; points?: number }[];
  night: {
    from: number;
    until: number;
    fromClock: string;
    untilClock: string;
    errorsEnd: number;
    replay: number;
    looks: { time: number }[];
  };
  // Set when the exam is over.
  debriefing?: { truth: string; answer: string; reason: string; script: string; outcome: string };
}
