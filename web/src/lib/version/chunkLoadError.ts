/** Recognizes the errors that browsers and Vite throw when a chunk fails to load. */
export const isChunkLoadError = (error: unknown): boolean =>
  error instanceof Error &&
  /dynamically imported module|importing a module script|preload CSS/i.test(error.message)
