import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import { namedIsDrawn } from "./named-is-drawn.ts";

namedIsDrawn(knownBugs());
