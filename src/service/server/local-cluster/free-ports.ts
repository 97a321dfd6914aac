import { createSocket, type Socket } from "node:dgram";
import { readFile } from "node:fs/promises";
import { createServer } from "node:net";
import { checkValue, wholeNumber } from "../../../model/arguments/check-argument.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { portRangeBeside } from "./port-range.ts";

const host = "127.0.0.1";
const portTriesMax = 1_000;
const reservationsMax = 128;

/** Oldest first. */
const reservations: Socket[] = [];

/**
 * Reserves a TCP port by binding the UDP port with the same number. Returns false if the port is reserved already. The
 * TCP port itself is unbound for seconds before a replica starts, and during each restart. The UDP port keeps other
 * callers of `freePorts` away, and doesn't hinder the replica. A system that forbids UDP has no reservations.
 */
const reserve = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = createSocket("udp4").unref();
    socket.on("error", ({ code }: NodeJS.ErrnoException) => {
      if (!reservations.includes(socket)) socket.close();
      resolve(code !== "EADDRINUSE");
    });
    socket.bind({ port, address: host, exclusive: true }, () => {
      reservations.push(socket);
      if (reservations.length > reservationsMax) reservations.shift()!.close();
      resolve(true);
    });
  });

const canListen = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });

/**
 * Returns distinct ports of 127.0.0.1 that are free at the moment. The last 128 ports that this process got stay
 * reserved while it runs, so no other call, in any process, returns them.
 *
 * @throws ConfigurationError if there are not enough.
 */
export const freePorts = async (count: number): Promise<readonly number[]> => {
  checkValue("freePorts", count, wholeNumber(0), "freePorts(3)");
  const { min, max } = portRangeBeside(
    await readFile("/proc/sys/net/ipv4/ip_local_port_range", "utf8").catch(() => undefined),
  );
  const ports = new Set<number>();
  for (let tries = 0; ports.size < count; tries++) {
    if (tries === portTriesMax)
      throw new ConfigurationError(`there are no ${count} free ports from ${min} to ${max} on ${host}.`);
    const port = min + Math.floor(Math.random() * (max - min + 1));
    // Reserve first: the probe listens for a moment, and could take the port from a replica that starts just then.
    if (!ports.has(port) && (await reserve(port)) && (await canListen(port))) ports.add(port);
  }
  return [...ports];
};
