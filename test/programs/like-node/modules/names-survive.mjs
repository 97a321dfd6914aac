const Item = "outer";
const make = () => {
  class Item {}
  const make = () => undefined;
  function basename() {}
  return [Item.name, make.name, basename.name];
};
import { basename } from "node:path";
export default class {
  static label = this.name;
  static {
    console.log(this.label, Item, make(), basename("a/b"));
  }
}
