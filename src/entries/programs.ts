/*
 * The entry `quorate/programs`: ordinary Node programs under the simulator.
 */

export { type Simulator, type System, system } from "../programs/system.ts";
