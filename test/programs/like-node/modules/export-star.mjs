import * as stars from "./parts/stars.mjs";
import { count, increment } from "./parts/stars.mjs";

increment();
console.log(Object.keys(stars));
console.log(count, stars.own, stars.nested.own, stars.renamed);
