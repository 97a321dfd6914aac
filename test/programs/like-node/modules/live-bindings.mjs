import unnamed, { count, increment, self } from "./parts/counter.mjs";
import * as all from "./parts/counter.mjs";

increment();
const shadowed = (count) => count;
console.log(count, all.count, { count }, shadowed(7), unnamed.name, this);
console.log(self(), self``, self?.(), all.self() === all);
