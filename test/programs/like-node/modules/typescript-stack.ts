import { explode } from "./parts/shapes.ts";

type Removed = {
  readonly lines: "move the code below";
};
try {
  explode("here" as Removed["lines"]);
} catch (error) {
  console.log((error as Error).stack!.match(/[\w-]+\.ts:\d+/g)!.slice(0, 2));
}
