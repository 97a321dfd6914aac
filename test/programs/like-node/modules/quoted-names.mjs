import {
  "a-b}" as bump,
  class as keyword,
  "from.elsewhere" as far,
  größe,
  "with space" as spaced,
} from "./parts/quoted.mjs";

bump();
größe();
console.log(spaced, keyword, far);
