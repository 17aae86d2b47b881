import type { HealthDetails, HealthProblem, HealthState } from '../../src/contract/rest.gen.ts'

export const healthProblem = (change: Partial<HealthProblem> = {}): HealthProblem => ({
  id: 'p1',
  level: 'critical',
  target: 'node/pve2',
  title: 'Node pve2 is offline',
  detail: null,
  incidentId: null,
  ...change,
})

/** The server's health state of cluster `a`; healthy by default. */
export const healthDetails = (
  state: Partial<HealthState> = {},
  lists: Partial<Omit<HealthDetails, 'state'>> = {},
): HealthDetails => ({
  state: {
    cluster: 'a',
    level: 'healthy',
    summary: 'All is well: 2 nodes online, 1 guest running.',
    firstChecksFinished: true,
    problemCount: 0,
    alertCount: 0,
    incidentCount: 0,
    pendingFixCount: 0,
    uncheckedCount: 0,
    isShutDown: false,
    ...state,
  },
  problems: [],
  pendingFixes: [],
  ...lists,
})
