// In a built site the cards' pictures are static files, so there's nothing to do here. The development server
// replaces this module while it's still generating them.

export function reloadPicturesWhenBuilt() {}
