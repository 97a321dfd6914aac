import { inventedCertificates, lyingLinks, twoBatches } from "../../course/service-scenarios/pbft/lying-links.ts";
import { type Bound, type Module, stack } from "../../model/index.ts";
import type { Outcome, ReplicaMessage, Reply } from "../../service/consensus/pbft/index.ts";
import {
  type PbftLinks,
  type PbftService,
  type PbftStackFactory,
  pbftStack,
} from "../../service/server/pbft/pbft-stack.ts";
import type { KeyValueResult } from "../../service/store/index.ts";
import { bytesOfResult, type End, resultIn } from "../../service/wire/pbft/operation.ts";
import { digestOf } from "../../service/wire/pbft/request-proof.ts";

/** Falsifies an answer: every key is missing, and the revision is too high. */
const lieOf = (end: End): End => {
  if (end.kind !== "answer") return end;
  const answer = end.answer as KeyValueResult;
  const revision = answer.revision + 1_000;
  if (answer.kind !== "done" || !("entries" in answer.response)) return { ...end, answer: { ...answer, revision } };
  return { ...end, answer: { ...answer, revision, response: { ...answer.response, entries: [], count: 0 } } };
};

const lieAbout = (outcome: Outcome<Uint8Array>): Outcome<Uint8Array> => {
  if (outcome.kind !== "result") return outcome;
  const { sequence, commands, queries } = resultIn(outcome.result);
  const result = bytesOfResult({ sequence, commands: commands.map(lieOf), queries: queries.map(lieOf) });
  return { kind: "result", result };
};

const lyingToClients = (
  welcomeAt: number | null,
): Module<{
  provides: PbftService;
  uses: { replica: PbftService };
  state: Record<never, never>;
}> => ({
  name: "lying replica",
  source: "Lamport, Shostak and Pease 1982: a traitor may say anything in its own name",
  marks: ["a wrong answer"],
  init: () => ({}),
  upon: {
    request: {
      greet: (_s, io, connection, hello) => io.replica.greet(connection, hello),
      request: (_s, io, request) => io.replica.request(request),
      askStatus: (_s, io) => io.replica.askStatus(),
    },
    replica: {
      welcome: (_s, io, connection, client, sequence) => io.up.welcome(connection, client, welcomeAt ?? sequence),
      reply(_s, io, { body }) {
        io.mark("a wrong answer");
        io.up.reply(io.sign<Reply<Uint8Array>>({ ...body, outcome: lieAbout(body.outcome) }));
      },
      status: (_s, io, status, application) => io.up.status(status, application),
    },
  },
});

const equivocatingLinks = (links: Bound<PbftLinks>): Bound<PbftLinks> => {
  const equivocate = twoBatches(digestOf);
  const invent = inventedCertificates(digestOf);
  return stack(
    lyingLinks<ReplicaMessage<never>>((message, sign, to) => invent(equivocate(message, sign, to), sign, to)),
    { links: links as never },
  ) as never;
};

/**
 * A Byzantine replica with its real keys. As the primary it sends different batches to different peers, in a view change
 * it invents certificates, and it gives clients wrong answers.
 */
export const lyingStack: PbftStackFactory = (options, links) =>
  stack(lyingToClients(2 ** 50), { replica: pbftStack(options, equivocatingLinks(links)) });

/**
 * A replica that follows the protocol, but gives clients wrong answers. A client accepts a wrong answer if f + 1 such
 * replicas give it.
 */
export const wrongAnswersStack: PbftStackFactory = (options, links) =>
  stack(lyingToClients(null), { replica: pbftStack(options, links) });
