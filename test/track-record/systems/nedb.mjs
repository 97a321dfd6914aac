import util, { promisify } from "node:util";
import Datastore from "nedb";
import { serve } from "./serve.mjs";

// nedb needs these functions, which Node 23 has removed.
util.isDate = util.types.isDate;
util.isRegExp = util.types.isRegExp;

const db = new Datastore({ filename: "/data/settings.db", autoload: true });
db.persistence.setAutocompactionInterval(5_000);
const update = promisify(db.update.bind(db));
const findOne = promisify(db.findOne.bind(db));

serve(async (action, round) => {
  if (action === "save") await update({ _id: "settings" }, { $set: { round } }, { upsert: true });
  return (await findOne({ _id: "settings" }))?.round;
});
