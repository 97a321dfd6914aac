import type { LoginRequest, LoginResponse } from "../../wire/login-protocol.ts";
import type { LoginOptions } from "../client-options.ts";
import type { Connector, ReplicaLink } from "./replica-link.ts";

/**
 * The interval at which a client repeats its login, depending on the outcome of the last login. Repeating it lets the
 * client recover if its user is added later, or if the same password is set again.
 */
const repeatMs = { accepted: 30_000, "wrong password": 3_000, unavailable: 3_000 } as const;

/** Wraps a connector, so that each link opens only after the replica has checked the password, if there is one. */
export const withLogin = (connector: Connector, { user, password }: LoginOptions): Connector => {
  if (user === undefined || password === undefined) return connector;
  return async (target, events) => {
    let announced: readonly string[] | null = null;
    let timer: NodeJS.Timeout | undefined;
    const logIn = (): void => link.send({ kind: "log in", user, password } satisfies LoginRequest);
    const onResponse = ({ outcome }: LoginResponse): void => {
      timer = setTimeout(logIn, repeatMs[outcome]).unref();
      if (announced === null) return;
      if (outcome === "unavailable")
        throw new Error("it cannot check the password: it has no leader, or is overloaded");
      const features = announced;
      announced = null;
      events.onOpen(features);
    };
    const link: ReplicaLink = await connector(target, {
      onOpen(features) {
        announced = features;
        logIn();
      },
      onMessage: (message) =>
        (message as LoginResponse).kind === "login" ? onResponse(message as LoginResponse) : events.onMessage(message),
      onEnd(error) {
        clearTimeout(timer);
        events.onEnd(error);
      },
    });
    return link;
  };
};
