import { useClockStore } from './clockStore.ts'

let running = false

export function startClock(): void {
  if (running) {
    return
  }
  running = true
  setInterval(() => useClockStore.setState({ now: Date.now() }), 1_000)
}
