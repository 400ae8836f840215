// Titles that the page gives to runs. They are apart from the scenarios so that Node can import them without Vite.

/** The title of a run without a story. Links contain it, but pictures leave it out. */
export const FREE = "Free play";
