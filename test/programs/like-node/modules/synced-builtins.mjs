import { syncBuiltinESMExports } from "node:module";
import os, { type } from "node:os";

os.type = () => "replaced";
console.log(type() === "replaced");
syncBuiltinESMExports();
console.log(type());
