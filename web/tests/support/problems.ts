import type { Problem, ProblemFix } from '../../src/contract/rest.gen.ts'

export const buildFix = (change: Partial<ProblemFix> = {}): ProblemFix => ({
  state: 'manual',
  action: null,
  note: null,
  advice: 'Check the power and network.',
  offers: [],
  commands: [],
  ...change,
})

/** An open problem of cluster `a`: by default, node pve2 is offline. */
export const buildProblem = (change: Partial<Problem> = {}): Problem => ({
  id: 'p1',
  cluster: 'a',
  level: 'critical',
  kind: 'node-offline',
  target: 'node/pve2',
  title: 'Node pve2 is offline',
  shortTitle: 'Offline',
  notChecked: null,
  summary: 'Node pve2 is offline.',
  related: [],
  affected: [{ cluster: null, target: 'node/pve2', name: 'pve2' }],
  affectedCount: 1,
  cause: null,
  modelCause: null,
  evidence: [],
  fix: buildFix(),
  since: '2026-01-31T11:00:00Z',
  resolvedAt: null,
  acknowledgedBy: null,
  acknowledgeReason: null,
  taskId: null,
  silencedUntil: null,
  silencedBy: null,
  silenceReason: null,
  alertId: 'p1',
  incidentId: null,
  ...change,
})

export const buildCrashLoop = (change: Partial<Problem> = {}): Problem =>
  buildProblem({
    id: 'p2',
    kind: 'guest-flapping',
    target: 'guest/102',
    title: 'db (102) keeps crashing',
    shortTitle: 'Keeps crashing',
    summary: 'db (102) crashed 3 times.',
    affected: [{ cluster: null, target: 'guest/102', name: 'db (102)' }],
    cause: 'The guest ran out of memory.',
    fix: buildFix({ advice: 'Give the guest more memory.' }),
    ...change,
  })

/** A reply to `GET /api/problems`. */
export const problemsReply = (
  items: readonly Problem[],
  count = items.length,
  error: string | null = null,
) => ({
  status: 200,
  body: { items, count, error },
})
