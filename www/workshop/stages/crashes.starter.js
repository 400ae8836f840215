// ---- Stage 3: crashes ----
//
// 1. Attack first, and find out what the restarted server has forgotten.
// 2. Move the variables that must survive into one object at the top:
//      const disk = persistent({ term: 0, ... });
// 3. Use disk.term instead of term everywhere, and likewise for the others.
//
// Leave lastApplied in memory, because the store is empty after a restart.
