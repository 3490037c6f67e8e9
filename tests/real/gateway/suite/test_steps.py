#!/usr/bin/env python3
"""The count of steps, on output in the format of the Tcl test runner."""
import sys
import unittest

from steps import count

FIRST, SECOND = "[ok]: first (3 ms)\n", "[ok]: second (with a remark) (12 ms)\n"
SET_UP = "[ok]: Setup start_cluster (900 ms)\n"
FAILED = "[err]: third in tests/unit/cluster/a.tcl\nExpected 1\n"
CAUGHT = '[err]: n subcommand\nERR unknown subcommand\n    while executing\n"r debug x"\n'
END = "\n                   The End\n\n"


class Count(unittest.TestCase):
    def test_only_steps_that_passed_are_counted(self) -> None:
        for case, output, steps, wanted in (
            ("set-up", SET_UP + FIRST + SECOND + END, 3, 2),
            ("a failure and its summary", FIRST + FAILED + SECOND + END + "*** " + FAILED, 3, 2),
            ("a long loop", FIRST * 5 + END, 3, 3),
            ("a failure in a long loop", FIRST * 5 + FAILED + END, 3, 2),
            ("an exception after a long loop", FIRST * 5 + CAUGHT + END, 3, 2),
            ("a runner that ends early", FIRST * 5, 3, 2),
            ("two steps with exceptions", CAUGHT + FIRST + CAUGHT * 2 + SECOND + FIRST + END, 3, 1),
            ("an exception and a failure in one step", CAUGHT + FAILED + FIRST + END, 2, 1),
            ("an exception between groups", FIRST + CAUGHT + SET_UP + SECOND + END, 4, 2),
        ):
            with self.subTest(case):
                self.assertEqual(count(output, steps, "").counted, wanted)

    def test_an_exception_in_a_nested_server_fails_its_step(self) -> None:
        result = count(FIRST + CAUGHT + SECOND + END, 2, "")
        self.assertEqual(result.passed, 1)
        self.assertEqual(result.failures, ["second (with a remark): after an exception in start_server: ERR unknown subcommand"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
