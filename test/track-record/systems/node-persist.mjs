import storage from "node-persist";
import { serve } from "./serve.mjs";

await storage.init({ dir: "/data" });

serve(async (action, round) => {
  if (action === "save") await storage.setItem("round", round);
  return storage.getItem("round");
});
