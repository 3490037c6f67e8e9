// exam_facts.ts -- the types of the exam's state and actions, as viz/web/exam.c defines them. Times are virtual
// seconds.

/** As EXAM_SCREEN_* in viz/screens/exam/screen.h. */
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
  flags: string; // a letter for each node, as exam_flag returns it; "": not reported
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
  hostsPerCause: number; // 1 if the causes name their nodes
  chosen?: number; // cause * hostsPerCause + host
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
