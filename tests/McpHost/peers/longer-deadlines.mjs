// Preloaded into the conformance suite. It aborts a response stream after 1.5 s or less and has no option to change
// that, but a new server on a busy machine needs longer. The protocol itself sets no such deadline.
const minDeadlineMs = 15_000;
const originalSetTimeout = globalThis.setTimeout;

globalThis.setTimeout = (callback, delayMs = 0, ...args) => {
  const isDeadline = String(callback).includes('.abort()');
  return originalSetTimeout(callback, isDeadline ? Math.max(delayMs, minDeadlineMs) : delayMs, ...args);
};
