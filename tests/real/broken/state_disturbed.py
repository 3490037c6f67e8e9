"""What the operators of all disturbed states have in common."""

import random

from state_cluster import Member
from state_faults import State
from state_oracle import Census, Harm
from state_repair import Report, StateOperator

TOOK_PLACE = "  in which {} took place"


class DisturbedOperator(StateOperator):
    """Builds its state. Only the first script is disturbed; the later rounds are as in any other state."""

    def __init__(self, state: State, slotscope: str, report: Report) -> None:
        self.state, self.plan = state, state.plan
        self.rng = random.Random(f"operator {state.plan.seed}")
        self.build()
        super().__init__(state.client, slotscope, report)

    def build(self) -> None:
        self.state.build()

    def primary(self, role: int) -> Member:
        if not (primaries := self.state.primaries(role)):
            raise RuntimeError("a shard has no primary")
        return primaries[0]

    @property
    def has_taken_place(self) -> bool:
        return bool(self.report.counts[TOOK_PLACE.format(self.plan.disturbance)])

    def record_disturbance(self, text: str) -> None:
        self.report.log.append(text)
        self.report.counts[TOOK_PLACE.format(self.plan.disturbance)] = 1

    def harm_until(self, after: Census, claims_success: bool) -> list[Harm]:
        """A script may stop in these states, but even then it must leave every key readable that was so before."""
        return super().harm_until(after, True)
