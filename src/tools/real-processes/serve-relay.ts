import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { failureOf } from "../errors/cli-error.ts";
import type { Prepared } from "../simulator/index.ts";
import { FrameWriter, frameBytesMax, readFrames } from "./frame-socket.ts";
import { ProcessHost } from "./process-host.ts";
import { inputOf } from "./real-setup.ts";
import type { Command, Greeting, Invitation, Job, Report } from "./relay-protocol.ts";

const open = async ({ port, token }: Invitation, carries: Greeting["carries"]): Promise<Socket> => {
  // Without the relay there is nothing left to do.
  const socket = connect(port, "127.0.0.1").on("close", () => process.exit());
  await once(socket, "connect");
  socket.on("error", () => undefined);
  const writer = new FrameWriter<Greeting>(socket);
  writer.add({ token, carries });
  await writer.flush();
  return socket;
};

const serve = async (invitation: Invitation, prepared: Prepared): Promise<void> => {
  const reports = new FrameWriter<Report>(await open(invitation, "reports"));
  let host: ProcessHost | undefined;
  readFrames(await open(invitation, "commands"), frameBytesMax, (value) => {
    const command = value as Command;
    if (command.kind === "boot") host = new ProcessHost(inputOf(prepared, command.source), command, reports);
    else if (command.kind !== "stop") host?.receive(command);
    else {
      host?.stop();
      host = undefined;
      reports.add({ kind: "stopped" });
      void reports.flush();
    }
  });
};

/** Makes this process a real process: it prepares its job, connects to the relay, and runs the node that it is given. */
export const serveRelay = async (prepareJob: (job: Job) => Promise<Prepared>): Promise<void> => {
  // The relay shows the last lines of a process that ends unexpectedly.
  process.on("uncaughtException", (thrown) => {
    const { message, exitCode } = failureOf(thrown);
    process.stderr.write(`${message}\n`, () => process.exit(exitCode));
  });
  const [line] = await once(createInterface(process.stdin), "line");
  const invitation = JSON.parse(line as string) as Invitation;
  await serve(invitation, await prepareJob(invitation.job));
};
