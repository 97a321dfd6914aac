/** A class of 25 methods in a closure: the methods of an object literal count. */
export const acts = (): object => ({
  act0(): number {
    return 0;
  },
  act1(): number {
    return 1;
  },
  act2(): number {
    return 2;
  },
  act3(): number {
    return 3;
  },
  act4(): number {
    return 4;
  },
  act5(): number {
    return 5;
  },
  act6(): number {
    return 6;
  },
  act7(): number {
    return 7;
  },
  act8(): number {
    return 8;
  },
  act9(): number {
    return 9;
  },
  act10(): number {
    return 10;
  },
  act11(): number {
    return 11;
  },
  act12(): number {
    return 12;
  },
  act13(): number {
    return 13;
  },
  act14(): number {
    return 14;
  },
  act15(): number {
    return 15;
  },
  act16(): number {
    return 16;
  },
  act17(): number {
    return 17;
  },
  act18(): number {
    return 18;
  },
  act19(): number {
    return 19;
  },
  act20(): number {
    return 20;
  },
  act21(): number {
    return 21;
  },
  act22(): number {
    return 22;
  },
  act23(): number {
    return 23;
  },
  act24(): number {
    return 24;
  },
});
