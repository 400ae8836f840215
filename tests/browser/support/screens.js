/** A large and a small laptop, a tablet, and a phone in portrait and in landscape. They cover every size class. */
export const SCREENS = [
  { width: 1440, height: 900 },
  { width: 1366, height: 650 },
  { width: 820, height: 1180 },
  { width: 390, height: 664 },
  { width: 844, height: 390 },
];
