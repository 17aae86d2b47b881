const SPEED = 4
const DAY_MS = 86_400_000

/**
 * A clock that runs four times as fast, shared by a server and its simulators. Polling, Proxmox's status cache and
 * tasks keep their proportions, and a test waits a quarter of the time. The browser stays on the real clock.
 *
 * Do not use it for a test that must catch a state that passes by itself, such as a running backup.
 */
export class FastClock {
  private readonly origin: Date

  /** Arguments for `Simulator.start`. */
  readonly flags: readonly string[]

  /** Settings for `Server.start`. Timeouts that wait for the test or the CPU keep their real length. */
  readonly settings: Readonly<Record<string, string>>

  /** Starts at the next noon UTC. At night, the homelab demo retries a failed backup, which locks that guest. */
  static atNoon(): FastClock {
    const untilNoon = DAY_MS - ((Date.now() + DAY_MS / 2) % DAY_MS)
    return new FastClock(new Date(Date.now() - untilNoon / (SPEED - 1)))
  }

  constructor(origin = new Date()) {
    this.origin = origin
    this.flags = ['--speed', String(SPEED), '--clock-origin', origin.toISOString()]
    this.settings = {
      Jarvis__Demo__ClockSpeed: String(SPEED),
      Jarvis__Demo__ClockOrigin: origin.toISOString(),
      Jarvis__Auth__AccessMinutes: String(15 * SPEED),
      Jarvis__Auth__RefreshGraceSeconds: String(30 * SPEED),
      Jarvis__Safety__ApprovalMinutes: String(5 * SPEED),
      Jarvis__Safety__PlanSeconds: String(10 * SPEED),
    }
  }

  now(): Date {
    const origin = this.origin.getTime()
    return new Date(origin + (Date.now() - origin) * SPEED)
  }
}
