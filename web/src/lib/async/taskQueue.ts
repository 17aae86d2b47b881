/**
 * Runs callbacks in order, each in its own task, so that the page can paint between them.
 * Uses a message channel because browsers throttle timers in hidden tabs.
 */
export function createTaskQueue(): (callback: () => void) => void {
  const pending: (() => void)[] = []
  const { port1, port2 } = new MessageChannel()
  port1.onmessage = () => pending.shift()?.()
  return (callback) => {
    pending.push(callback)
    port2.postMessage(null)
  }
}
