import type { Tier } from '../../src/contract/hubs.gen.ts'
import type {
  ApprovalView,
  AuditRowView,
  ShownPlan,
  ShownStep,
  ShownWarning,
  ToolView,
} from '../../src/contract/rest.gen.ts'

export const buildTool = (name: string, tier: Tier, takes: readonly string[]): ToolView => ({
  name,
  description: `${name}.`,
  tier,
  canBeRaised: false,
  readsOutsideText: true,
  snapshotFirst: false,
  hasPlan: tier !== 'green',
  readBack: null,
  minRole: tier === 'green' ? 'viewer' : 'operator',
  userOnly: false,
  connected: true,
  timeoutSeconds: 60,
  schema: {
    type: 'object',
    properties: Object.fromEntries(takes.map((each) => [each, { type: 'string' }])),
    required: takes,
  },
})

export const buildPlan = (change: Partial<ShownPlan> = {}): ShownPlan => ({
  tool: 'stop_vm',
  arguments: '{"guest":101}',
  tier: 'red',
  raisedBecause: null,
  summary: 'web (101) is stopped hard.',
  hasOwnSummary: true,
  subject: null,
  changes: [{ what: 'status', before: 'running', after: 'stopped' }],
  targets: [
    {
      text: 'web (101) in lab',
      effect: 'interrupts',
      holds: [],
      target: { cluster: 'lab', kind: 'guest', id: '101', name: 'web', node: 'pve1' },
      dependents: [],
    },
  ],
  warningDetails: [{ text: 'The plug is pulled.', severity: 'dataLoss', cause: null }],
  duration: null,
  undo: 'start it',

  untrustedSources: [],
  modelSays: null,
  ...change,
})

export const buildWarning = (text: string, severity: ShownWarning['severity'] = 'warning'): ShownWarning => ({
  text,
  severity,
  cause: null,
})

export const buildStep = (summary: string, change: Partial<ShownStep> = {}): ShownStep => ({
  tool: 'update_guest',
  arguments: '{"guest":101}',
  tier: 'red',
  summary,
  changes: [],
  targets: [],
  warnings: [],
  duration: null,
  undo: 'restore the previous values',
  isIrreversible: false,
  isDeferred: false,
  ...change,
})

/** Like the server, repeats the targets and warnings of the steps in the plan. */
export function buildJobPlan(steps: readonly ShownStep[], title = 'Tidy up'): ShownPlan {
  const warningDetails = steps.flatMap(({ warnings }, index) =>
    warnings.map((warning) => ({ ...warning, text: `Step ${index + 1}: ${warning.text}`, step: index + 1 })),
  )
  const calls = steps.map((step) => ({ tool: step.tool, args: JSON.parse(step.arguments) }))
  return buildPlan({
    tool: 'run_job',
    arguments: JSON.stringify({ title, steps: calls }),
    summary: `Run the job “${title}”, which has ${steps.length} steps.`,
    changes: [],
    targets: steps.flatMap(({ targets }) => targets),
    warningDetails,
    undo: null,
    steps,
  })
}

export const buildApproval = (change: Partial<ApprovalView> = {}): ApprovalView => ({
  id: 'one',
  state: 'requested',
  tool: 'stop_vm',
  tier: 'red',
  why: 'It interrupts.',
  bareReason: 'It interrupts.',
  keywordRequired: false,
  twoPersons: false,
  actor: 'mcp:hand',
  person: 'somebody',
  channel: 'mcp',
  plan: buildPlan(),
  seen: 'digest',
  requestedAt: new Date(Date.now()).toISOString(),
  expiresAt: new Date(Date.now() + 300_000).toISOString(),
  decidedAt: null,
  decidedBy: null,
  reason: null,
  auditId: 'audit',
  run: null,
  destructive: false,
  ...change,
})

export const buildAuditRow = (seq: number, change: Partial<AuditRowView> = {}): AuditRowView => ({
  seq,
  id: `id-${seq}`,
  part: 'whole',
  at: '2026-01-31T12:00:00Z',
  kind: 'operator',
  actor: 'person:ann',
  channel: 'rest',
  tool: 'stop_vm',
  tier: 'red',
  verdict: 'ALLOW_LOGGED',
  digest: 'd',
  text: null,
  ...change,
})
