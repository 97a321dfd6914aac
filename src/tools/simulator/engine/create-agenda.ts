import type { Agenda } from "./agenda.ts";
import { OrderedAgenda, type ScheduleObserver } from "./ordered-agenda.ts";
import type { RunInput } from "./run-input.ts";
import { TimedAgenda } from "./timed-agenda.ts";
import { microseconds } from "./virtual-time.ts";

/** Creates the agenda for a kind of schedule. */
export const agendaOf = ({
  schedule,
  choices,
  model,
  dials,
  listen,
}: Pick<RunInput, "schedule" | "choices" | "model" | "dials"> & { readonly listen?: ScheduleObserver }): Agenda =>
  schedule === "timed"
    ? new TimedAgenda()
    : new OrderedAgenda(choices, model, dials.delayMsMax * microseconds, dials.delayMsMin * microseconds, listen);
