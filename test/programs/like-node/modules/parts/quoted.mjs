let value = 1;
const größe = () => value++;

export { value as "with space", größe as "a-b}", größe, value as class };
export { count as "from.elsewhere" } from "./counter.mjs";
