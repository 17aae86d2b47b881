import { expect, type Page, type WebSocket } from '@playwright/test'

/** A signed-in page connects to the cluster hub and the events hub. */
const HUBS = 2

/** Tracks the WebSockets that the page opens from now on. */
export function watchSockets(page: Page) {
  const open = new Set<WebSocket>()
  let lastClosedAt = 0
  page.on('websocket', (socket) => {
    open.add(socket)
    socket.once('close', () => {
      open.delete(socket)
      lastClosedAt = performance.now()
    })
  })
  return {
    /** Waits until the page is connected to its hubs. */
    open: () => expect.poll(() => open.size).toBeGreaterThanOrEqual(HUBS),
    /** Waits until every socket is closed, and returns the `performance.now()` at which the last one closed. */
    closed: async (): Promise<number> => {
      await expect.poll(() => open.size).toBe(0)
      return lastClosedAt
    },
  }
}
