import { expect, it } from "vitest";
import { checkSystem } from "./check-system.ts";

const valid = { hosts: { shop: { run: "./shop.ts" }, store: { cluster: 3 } }, test() {} };

it("accepts programs and clusters", () => expect(() => checkSystem(valid)).not.toThrow());

it.each([
  [{ fault: {} }, /no field "fault". Did you mean "faults"/],
  [{ faults: { crashs: 1 } }, /no field "crashs". Did you mean "crashes"/],
  [{ faults: { crashes: -1 } }, /crashes of faults must be a whole number/],
  [{ hosts: { shop: { run: "a.ts", env: { PORT: 80 } } } }, /env of the host shop must be an object whose values are/],
  [{ hosts: { shop: { run: "a.ts", disk: "data" } } }, /absolute path/],
  [{ hosts: { shop: { run: "a.ts", env: { TZ: "Pacific/Chatham" } } } }, /without a TZ/],
  [{ hosts: { shop: "a.ts" } }, /the host shop must be an object/],
  [{ hosts: { store: { cluster: 3, env: {} } } }, /no field "env"/],
  [{ hosts: { Shop: { run: "a.ts" } } }, /lower case/],
  [{ hosts: { test: { run: "a.ts" } } }, /can't name a host/],
  [{ hosts: { localhost: { run: "a.ts" } } }, /can't name a host/],
  [{ hosts: { shop: { run: "a.ts", args: [1] } } }, /args of the host shop must be an array of strings/],
  [{ hosts: { shop: { run: "a.ts", cwd: 1 } } }, /cwd of the host shop must be/],
  [{ hosts: { shop: { run: "a.ts", nodeOptions: "-r x" } } }, /nodeOptions of the host shop must be an array/],
  [{ hosts: { shop: { run: "a.ts", restart: "no" } } }, /"always", "on-failure" or "never"/],
  [{ hosts: { shop: { run: "a.ts", standIns: { sharp: true } } } }, /standIns of the host shop must be an object from/],
  [{ standIns: { "./mailer.js": "./fake.js" } }, /standIns of the system must be .* \(not paths\)/],
  [{ standIns: ["./fake.js"] }, /standIns of the system must be/],
  [{ hosts: { db: { postgress: {} } } }, /Did you mean "postgres"/],
  [{ hosts: { store: { cluster: 10 } } }, /from 1 to 9/],
  [{ faults: { pauses: 101 } }, /from 0 to 100/],
  [{ timeoutMs: Number.POSITIVE_INFINITY }, /up to a billion/],
  [{ test: undefined }, /test of the system must be a function/],
])("refuses %j", (change, message) => expect(() => checkSystem({ ...valid, ...change } as never)).toThrow(message));

it("accepts 32 hosts, and refuses 33", () => {
  const withHosts = (length: number) => () =>
    checkSystem({
      ...valid,
      hosts: Object.fromEntries(Array.from({ length }, (_, at) => [`h${at}`, { run: "a.ts" }])),
    });
  expect(withHosts(32)).not.toThrow();
  expect(withHosts(33)).toThrow("a system can have 32 hosts, not 33");
});

it.each([
  ["postgres", "port unix_socket_directories data_directory hba_file fsync ssl tcp_user_timeout"],
  ["redis", "port bind unixsocket dir logfile include requirepass user replicaof slaveof cluster-enabled sentinel"],
])("refuses the settings of %s for ports, files, users and replication", (kind, names) => {
  for (const name of names.split(" "))
    expect(() => checkSystem({ ...valid, hosts: { db: { [kind]: { settings: { [name]: 1 } } } as never } })).toThrow(
      `can't set ${name},`,
    );
});
