import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import type { ScheduleRunStatus, ScheduleRunView } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { formatToolName } from '../../actions/formatTool.ts'
import { escapeText, type Job } from '../../actions/jobs/jobCall.ts'
import { RUN_RESULTS } from '../../safety/runResults.ts'
import { formatFieldLabel } from '../../tools/schema.ts'

export const SNAPSHOT_TOOL = 'create_scheduled_snapshot'

interface RunDisplay {
  readonly label: string
  readonly tone: BadgeTone
}

const STATUSES: Record<ScheduleRunStatus, RunDisplay> = {
  running: { label: 'Running', tone: 'info' },
  succeeded: { label: 'Succeeded', tone: 'ok' },
  failed: { label: 'Failed', tone: 'bad' },
  refused: { label: 'Refused', tone: 'bad' },
  missed: { label: 'Missed', tone: 'warn' },
  unknown: { label: 'Unknown', tone: 'warn' },
  partlyDone: RUN_RESULTS.partlyDone,
  nothingToDo: RUN_RESULTS.nothingToDo,
}

export const formatAction = (tool: string): string =>
  tool === SNAPSHOT_TOOL ? 'Create snapshot' : formatToolName(tool)

/** Such as "Reboot VM: web (101)". */
export const formatCall = ({ tool, targets }: { readonly tool: string; readonly targets: string }): string =>
  targets === '' ? formatAction(tool) : `${formatAction(tool)}: ${targets}`

function describeArgument([name, value]: readonly [string, unknown]): string[] {
  if (value === null || name === 'cluster' || name === 'guest') {
    return []
  }
  if (name === 'keep' && typeof value === 'number') {
    return [value === 0 ? 'Keeps all snapshots' : `Keeps ${formatCount(value, 'snapshot')}`]
  }
  if (typeof value === 'object' && !Array.isArray(value)) {
    return Object.entries(value).flatMap(describeArgument)
  }
  const label = formatFieldLabel(name)
  if (typeof value === 'boolean') {
    return [value ? label : `${label}: no`]
  }
  return [`${label}: ${[value].flat().join(', ')}`]
}

/** A schedule's arguments in words. Its row names the cluster and the guest already. */
export const describeArguments = (args: Readonly<Record<string, unknown>>): string =>
  Object.entries(args).flatMap(describeArgument).join(' · ')

/** Such as "“Nightly”: Create snapshot, Back up guest". */
export const describeJob = ({ title, steps }: Job): string =>
  `“${escapeText(title)}”: ${steps.map(({ tool }) => formatAction(tool)).join(', ')}`

type RunState = Pick<ScheduleRunView, 'status' | 'waitingUntil' | 'warning'>

export function describeRunState({ status, waitingUntil, warning }: RunState): RunDisplay {
  if (waitingUntil !== null) {
    return { label: 'Waiting', tone: 'info' }
  }
  if (status === 'succeeded' && warning !== null) {
    return { label: 'Incomplete', tone: 'warn' }
  }
  return STATUSES[status]
}

export function RunStatusBadge({ run }: { readonly run: RunState }) {
  const { label, tone } = describeRunState(run)
  return <Badge tone={tone}>{label}</Badge>
}
