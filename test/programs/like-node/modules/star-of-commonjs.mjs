import { legacy, named, sep } from "./parts/star-commonjs.mjs";
import * as util from "node:util";

const { format } = util;
console.log(named, sep, legacy.named, format("%d", 1), util.default.format === format);
