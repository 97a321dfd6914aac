import { Color, type Shape, Square } from "./parts/shapes.js";

namespace Units {
  export const name = "cm²";
}
const shape = (await Promise.resolve(new Square(3))) satisfies Shape;
console.log(shape, shape.area, Units.name, Color[5], Color.Red);
