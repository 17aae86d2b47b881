const SPEED = 4

/**
 * A clock that runs four times as fast, shared by a server and its simulators. Polling, Proxmox's status cache and
 * tasks keep their proportions, and a test waits a quarter of the time. The browser stays on the real clock.
 *
 * Do not use it for a test that must catch a state that passes by itself, such as a running backup.
 */
export class FastClock {
  private readonly origin = new Date()

  /** Arguments for `Simulator.start`. */
  readonly flags = ['--speed', String(SPEED), '--clock-origin', this.origin.toISOString()]

  /** Settings for `Server.start`. Timeouts that wait for the test or the CPU keep their real length. */
  readonly settings: Readonly<Record<string, string>> = {
    Jarvis__Demo__ClockSpeed: String(SPEED),
    Jarvis__Demo__ClockOrigin: this.origin.toISOString(),
    Jarvis__Auth__AccessMinutes: String(15 * SPEED),
    Jarvis__Auth__RefreshGraceSeconds: String(30 * SPEED),
    Jarvis__Safety__ApprovalMinutes: String(5 * SPEED),
    Jarvis__Safety__PlanSeconds: String(10 * SPEED),
  }

  now(): Date {
    const origin = this.origin.getTime()
    return new Date(origin + (Date.now() - origin) * SPEED)
  }
}
