import {
  anything,
  equal,
  fieldsOf,
  type IO,
  kindsOf,
  type Links,
  listOf,
  type Module,
  type NodeId,
  perNode,
  type Signed,
  signedOf,
  wholeNumber,
} from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";

/** What a process signs: the first message that it received from an origin. */
export interface Echoed<M> {
  readonly origin: NodeId;
  readonly message: M;
}

/** The origin's message, the signed echoes that it collects, and the certificate that they make. */
export type SignedEcho<M> =
  | { readonly kind: "send"; readonly message: M }
  | { readonly kind: "echo"; readonly echo: Signed<Echoed<M>> }
  | { readonly kind: "final"; readonly echoes: readonly Signed<Echoed<M>>[] };

const isEcho = signedOf(fieldsOf<Echoed<unknown>>({ origin: wholeNumber, message: anything }));
const isSignedEcho = kindsOf<SignedEcho<unknown>>({
  send: { message: anything },
  echo: { echo: isEcho },
  final: { echoes: listOf(isEcho) },
});

/** The rules of signed echoes. Each can be broken separately. */
export interface SignedEchoRules {
  /**
   * Whether this many echoes make a certificate. Any two sets of more than (n + f) / 2 echoes share a correct process,
   * which signs only one message of each origin.
   */
  readonly certifies: (echoes: number, n: number, f: number) => boolean;
  /**
   * Whether a process relays the certificate of a message that it delivers. Otherwise a faulty origin could show the
   * certificate to only some processes.
   */
  readonly relays: () => boolean;
}

/** The rules of the book, and the relay. */
export const signedEchoRules: SignedEchoRules = {
  certifies: (echoes, n, f) => 2 * echoes > n + f,
  relays: () => true,
};

interface SignedEchoSpec<M> {
  provides: Broadcast<M>;
  uses: { links: Links<SignedEcho<M>> };
  state: {
    /** By origin. */
    echoed: boolean[];
    delivered: boolean[];
    /** The echoes of this process's own message. */
    echoes: Signed<Echoed<M>>[];
    isFinal: boolean;
  };
}

/** Whether genuine echoes of different processes agree on one message of one origin. */
const agree = <M>(io: IO<SignedEchoSpec<M>>, echoes: readonly Signed<Echoed<M>>[]): boolean =>
  new Set(echoes.map(({ signer }) => signer)).size === echoes.length &&
  echoes.every((echo) => io.nodes.includes(echo.signer) && equal(echo.body, echoes[0]!.body) && io.verify(echo));

const isFirstOfSigner = <M>(
  io: IO<SignedEchoSpec<M>>,
  known: readonly Signed<Echoed<M>>[],
  echo: Signed<Echoed<M>>,
): boolean => agree(io, [echo]) && known.every(({ signer }) => signer !== echo.signer);

/**
 * Byzantine reliable broadcast with signatures, one message per origin. The origin collects signed echoes, and the
 * certificate convinces every process. Signatures save a round, but don't reduce the number of processes: n > 3f is
 * still needed, because a late message can't be told from one that was never sent.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.17, "Signed Echo Broadcast".
 */
export const signedEchoBroadcast = <M>({
  f,
  rules = {},
}: {
  readonly f: number;
  readonly rules?: Partial<SignedEchoRules>;
}): Module<SignedEchoSpec<M>> => {
  const { certifies, relays } = { ...signedEchoRules, ...rules };
  const sendAll = (io: IO<SignedEchoSpec<M>>, message: SignedEcho<M>): void => {
    for (const node of io.nodes) io.links.send(node, message);
  };
  return {
    name: "signed echo broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.17",
    init: ({ nodes }) => ({
      echoed: perNode(nodes, () => false),
      delivered: perNode(nodes, () => false),
      echoes: [],
      isFinal: false,
    }),
    upon: {
      request: {
        broadcast: (_s, io, message) => sendAll(io, { kind: "send", message }),
      },
      links: {
        deliver(s, io, from, m) {
          if (!io.nodes.includes(from) || !isSignedEcho(m)) return io.note("ignores a malformed message from", from);
          switch (m.kind) {
            case "send": {
              if (s.echoed[from] === true) return;
              s.echoed[from] = true;
              return io.links.send(from, { kind: "echo", echo: io.sign({ origin: from, message: m.message }) });
            }
            case "echo": {
              if (s.isFinal || m.echo.body.origin !== io.self || !isFirstOfSigner(io, s.echoes, m.echo)) return;
              s.echoes = [...s.echoes, m.echo];
              // Count only the echoes that agree with this one. A traitor may echo a different message, and its echo
              // may even be the first to arrive.
              const echoes = s.echoes.filter(({ body }) => equal(body, m.echo.body));
              s.isFinal = certifies(echoes.length, io.nodes.length, f);
              if (s.isFinal) sendAll(io, { kind: "final", echoes });
              return;
            }
            case "final": {
              const { echoes } = m;
              if (!certifies(echoes.length, io.nodes.length, f) || !agree(io, echoes))
                return io.note("not a certificate");
              const { origin, message } = echoes[0]!.body;
              if (s.delivered[origin] !== false) return;
              s.delivered[origin] = true;
              if (relays()) sendAll(io, m);
              io.up.deliver(origin, message);
            }
          }
        },
      },
    },
  };
};
