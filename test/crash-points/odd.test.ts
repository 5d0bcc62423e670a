import { testCrashPoints } from "./share.ts";

testCrashPoints(1);
