// The entry point that other sites load to get <consensus-playground>. Its URL must never change, so all it
// does is import the element.

import "./playground/embed/element.js";
