// The elements of the lesson screen, which the front page doesn't need.

import "../logs/grid.js";
import "../player/story/step-track.js";
import "../timeline/intervals.js";
import "../timeline/track.js";
