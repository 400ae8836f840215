// ---- Stage 4: partitions and five servers ----
//
// Check every place where your program counts servers:
// 1. Does it compare the count with `majority`, or assume three servers?
// 2. Does it count each server once, even if a reply arrives twice?
// 3. Does it ever wait for all the servers, even those that are cut off?
