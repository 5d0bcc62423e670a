// A property test without a seed of its own tries the same cases in every run.
import { configureGlobal } from "fast-check";

configureGlobal({ seed: 1 });
