import { setTimeout as delay } from 'node:timers/promises'

// The programs' time is origin + (real - origin) * speed. The origin is chosen so that their time begins at `start`.
export let clock

export function setClock(start, speed) {
  clock = { speed, origin: Math.round((speed * Date.now() - Date.parse(start)) / (speed - 1)) }
}

export function now(offsetHours = 0) {
  const time = new Date(clock.origin + (Date.now() - clock.origin) * clock.speed + offsetHours * 3_600_000)
  return time.toISOString().replace(/\.\d+/, '')
}

export async function until(description, probe) {
  for (let attempt = 0; attempt < 600; attempt++) {
    const value = await probe()
    if (value) {
      return value
    }
    await delay(200)
  }
  throw new Error(`Timed out waiting for ${description}.`)
}
