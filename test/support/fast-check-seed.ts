import fc from "fast-check";

// A fixed seed makes the property-based tests reproducible.
fc.configureGlobal({ seed: 20_261_120 });
