// browser.ts -- runs the tests of pages in Chromium.
//   node browser.mjs BUILD PAGES [PICTURES]      PAGES has the pages that browser.sh writes.
// ONLY=touch runs one test.
import { testAccessibility } from "./accessibility_test";
import { launch } from "./chromium";
import { testCourse } from "./course_test";
import { testDiagnosis } from "./diagnosis_test";
import { testDrafts } from "./drafts_test";
import { testExam, testExamSlips } from "./exam_test";
import { testEarlierWork, testFairness } from "./fairness_test";
import { testFolders } from "./folder_test";
import { testHomework } from "./homework_test";
import { testLabs } from "./lab_test";
import { testFrames, testKeyboard, testOldPages, testTouch, testTurns } from "./lesson_test";
import { testManual } from "./manual_test";
import { testOwnCourse } from "./own_course_test";
import { testParts } from "./parts_test";
import { testPlayground, testWalkthrough } from "./playground_test";
import { testPrint } from "./print_test";
import { testRequest } from "./request_test";
import { testRestore } from "./restore_test";
import { testRun, testShapes } from "./run_test";
import { testSite } from "./site_test";
import { testStart } from "./start_test";
import type { Setup } from "./tab";
import { testTerminal } from "./terminal_test";
import { testLocalStorage, testTheme } from "./theme_test";
import { testWork } from "./work_test";
import { testReflow, testZoom } from "./zoom_test";

const tests: Record<string, (setup: Setup) => Promise<void>> = {
  run: testRun,
  shapes: testShapes,
  playground: testPlayground,
  diagnosis: testDiagnosis,
  walkthrough: testWalkthrough,
  request: testRequest,
  folders: testFolders,
  keyboard: testKeyboard,
  turns: testTurns,
  touch: testTouch,
  frames: testFrames,
  accessibility: testAccessibility,
  zoom: testZoom,
  reflow: testReflow,
  "old-pages": testOldPages,
  terminal: testTerminal,
  labs: testLabs,
  site: testSite,
  manual: testManual,
  start: testStart,
  parts: testParts,
  "own-course": testOwnCourse,
  theme: testTheme,
  "local-storage": testLocalStorage,
  work: testWork,
  homework: testHomework,
  fairness: testFairness,
  "earlier-work": testEarlierWork,
  restore: testRestore,
  exam: testExam,
  "exam-slips": testExamSlips,
  drafts: testDrafts,
  print: testPrint,
  course: testCourse,
};

const [, , build = "", pages = "", pictures] = process.argv;
const only = process.env.ONLY?.split(",") ?? Object.keys(tests);
const browser = await launch();
try {
  for (const name of only) {
    const test = tests[name],
      start = performance.now();
    if (!test) throw new Error(`ONLY: there is no test "${name}"; the tests are ${Object.keys(tests).join(", ")}`);
    await test({ browser, build, pages, pictures });
    console.log(`page: ${name} passed (${((performance.now() - start) / 1000).toFixed(0)} s)`);
  }
} finally {
  await browser.close();
}
