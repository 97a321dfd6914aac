import { arrayOf, bytesOf } from "../../../../client/kv/latin1-bytes.ts";
import type { Backend } from "../backend/backend.ts";
import type { Service } from "../service.ts";
import { checked, LockQueue } from "./lock-queue.ts";

export const lockService = (backend: Backend): Service => ({
  async Lock({ name, lease }, call) {
    const { key, revision } = await new LockQueue(backend, call, name).acquire(lease);
    return { header: backend.replica.header(revision), key: arrayOf(key) };
  },
  async Unlock({ key }, call) {
    const answer = await backend.execute({ dialect: "etcd", kind: "delete", key: bytesOf(key) }, call);
    return { header: backend.replica.header(checked(answer).revision) };
  },
});
