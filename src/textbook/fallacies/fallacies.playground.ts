import {
  calls,
  type Deed,
  type Goal,
  type Move,
  type Playground,
  type PlaygroundRun,
  type Request,
} from "../../lesson/index.ts";
import type { AnyScenario, Snapshot } from "../../simulate/index.ts";
import { administratorScenario } from "./administrator.scenario.ts";
import { firewallPicture, orderPicture, paymentPicture, type SignedPayment } from "./fallacies.picture.ts";
import { reliableScenario } from "./reliable.scenario.ts";
import { secureScenario } from "./secure.scenario.ts";

export const orderArrives = {
  id: "PL1",
  name: "Every order is shipped",
  violated: "The order is gone, and the shop got no error.",
  holds: "The order was shipped once.",
} as const;
export const isBookedOnce = {
  id: "AL2",
  name: "No payment is booked twice",
  violated: "The customer paid once, but the bank booked it twice.",
} as const;
export const portStaysOpen = {
  id: "KEPT",
  name: "An opened port stays open",
  violated: "One administrator's change has undone the other's.",
} as const;

/** A scenario whose program always follows these rules. */
export const withRules = (scenario: AnyScenario, rules: object): AnyScenario => ({
  ...scenario,
  setup: (values, model, _rules, settings) => scenario.setup(values, model, rules as never, settings),
});

const once = (text: string, at: string, move: Move): Request => ({
  text,
  at,
  move,
  whyNot: ({ events, names }: Snapshot) =>
    events.some(({ kind, node }) => kind === "call" && names[node!] === at) ? "Press Reset to repeat this." : "",
});

const [shop, bank, firewall] = ["a shop and its warehouse", "a customer and a bank", "a firewall with two admins"];

const programs: { readonly [name: string]: (isCareful: boolean) => PlaygroundRun } = {
  [shop]: (isCareful) => ({
    scenario: withRules(reliableScenario, isCareful ? {} : { givesUp: () => true }),
    picture: orderPicture,
    properties: [orderArrives],
    delayMs: () => 20,
    msPerSecond: 12,
    requests: [once("Send the order", "shop", calls("shop", "send", 1, "order 1"))],
    timers: [{ name: "retransmit", text: "Time out now" }],
  }),
  [bank]: (isCareful) => ({
    scenario: withRules(secureScenario, isCareful ? {} : { isMadeBy: () => true, isNew: () => true }),
    picture: paymentPicture,
    properties: [
      {
        id: "AL3",
        name: "The bank books only what the customer sent",
        violated: "The bank booked a payment that the customer never made.",
      },
      isBookedOnce,
    ],
    msPerSecond: 3,
    requests: [once("Pay $10", "customer", calls("customer", "send", 1, { pay: 10 }))],
    lies: ({ data }) => {
      const signed = data as SignedPayment;
      return [{ text: "Make it $900", message: { ...signed, body: { ...signed.body, message: { pay: 900 } } } }];
    },
  }),
  [firewall]: (isCareful) => ({
    scenario: withRules(administratorScenario, isCareful ? {} : { bug: "overwrites-configuration" }),
    picture: firewallPicture,
    properties: [portStaysOpen],
    requests: [1, 2].map((admin) =>
      once(`Open port 8${admin}`, `admin ${admin}`, calls(`admin ${admin}`, "open", 80 + admin)),
    ),
  }),
};

const press = (at: string, says: string): Deed => ({ kind: "request", at, says });

const goals: readonly Goal[] = [
  {
    id: "reliable",
    title: "Not reliable",
    text: "This shop believes that the network is reliable. Let it send an order, and make the order vanish for good.",
    hint: "Touch the order while it travels, and drop it. Then wait, and see whether the shop reacts.",
    moral:
      "The shop never sent the order again. Switch its precautions on in free play: then it retransmits until it has an ack.",
    settings: { isCareful: false },
    blocks: "PL1",
    isAtRest: true,
    solution: { deeds: [press("shop", "The shop sends its order once, and we drop it."), { kind: "drop" }] },
  },
  {
    id: "secure",
    title: "Not secure",
    text: "This bank believes that the network is secure. Make it book an amount that the customer never sent.",
    hint: "Let the customer pay. Then touch the message, and see what an attacker can do to it.",
    moral: "Every router on the way can change a message. A signature helps only if the receiver checks it.",
    settings: { program: bank, isCareful: false },
    breaks: "AL3",
    solution: {
      deeds: [press("customer", "The customer pays $10, and we change the amount on the way."), { kind: "lie" }],
    },
  },
  {
    id: "administrator",
    title: "Not alone",
    text: "This firewall believes that there is one administrator. Let both open their ports, so that one port is closed again.",
    hint: "Each admin reads the list, adds a port, and writes the list back. Let both read before either writes.",
    moral:
      "The second write was based on an outdated list, so it erased the first. This is called a lost update. A careful firewall rejects a write that names an old version.",
    settings: { program: firewall, isCareful: false },
    breaks: "KEPT",
    solution: {
      deeds: [
        press("admin 1", "Both admins start at the same time, so both read the empty list."),
        { kind: "request", at: "admin 2" },
      ],
    },
  },
  {
    id: "careful",
    title: "A careful bank",
    text: "This bank checks the signature and the number of each payment. Make it book the customer's payment twice.",
    hint: "A duplicate has a valid signature, but what about its number? And what if you change the message?",
    moral:
      "The signature exposes a change, and the signed number exposes a replay. You can still drop the payment: cryptography does not make a network reliable.",
    settings: { program: bank },
    breaks: "AL2",
    isImpossible: true,
    solution: {
      deeds: [
        press("customer", "We make two copies of the payment, and change the amount in one message."),
        { kind: "duplicate" },
        { kind: "duplicate" },
        { kind: "lie" },
        { kind: "wait", until: 20, says: "The bank books $10 once, and ignores the rest." },
      ],
    },
  },
];

export const fallaciesPlayground: Playground = {
  caption:
    "Choose a program, and switch its precautions off. It still works as long as you leave the network alone. Then find the one thing that breaks it.",
  view: "diagram",
  settings: [
    { kind: "choice", name: "program", text: "Program", options: Object.keys(programs) },
    { kind: "rule", name: "isCareful", text: "The program takes precautions" },
  ],
  run: ({ program, isCareful }) => ({
    ...programs[String(program)]!(isCareful === true),
    model: { timing: "asynchronous" },
    bans: [{ verbs: ["crash"], reason: "The fallacies are about the network, so the computers keep running." }],
  }),
  goals,
};
