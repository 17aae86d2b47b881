import type { RunProgress } from '../../../contract/rest.gen.ts'
import { formatPercent } from '../../../lib/format.ts'

/** The call that restores the settings which a run has changed. */
export interface UndoCall {
  readonly tool: string
  readonly args: Readonly<Record<string, unknown>>
}

export interface RunReport {
  readonly summary: string | null
  /** Part of the action was skipped or has not taken effect. */
  readonly hasWarning: boolean
  /** The change waits, or may wait, for the guest's next start. */
  readonly isPending?: boolean
  readonly undo?: UndoCall | undefined
}

/** The members of the tools' results that the user needs to see. */
interface ToolResult {
  /** Null if the pending changes could not be read. */
  readonly waitForNextStart?: readonly string[] | null
  readonly previous?: string | null
  readonly undo?: UndoCall | null
  readonly device?: string
  readonly pending?: boolean | null
  readonly vmid?: number
  readonly task?: ToolResult
  readonly outcome?: string
  readonly exitStatus?: string
  readonly needsRestart?: boolean | null
  /** How to connect a copy that was disconnected from the network. */
  readonly nextStep?: string | null
  readonly notes?: readonly string[]
  readonly restartNotes?: readonly string[]
  readonly steps?: readonly {
    readonly description: string
    readonly detail: string
    readonly skipped?: boolean
  }[]
}

function formatPendingChange({ waitForNextStart, device, pending }: ToolResult): string | null {
  const pendingKeys = device && pending ? [device] : (waitForNextStart ?? [])
  if (pendingKeys.length > 0) {
    return `Takes effect at the next start: ${pendingKeys.join(', ')}.`
  }
  const isUnknown = waitForNextStart === null || (device && pending === null)
  return isUnknown ? 'The change may not apply until the next start.' : null
}

function getWarnings(result: ToolResult): readonly string[] {
  const { needsRestart } = result
  const { outcome, exitStatus } = result.task ?? result
  return [
    formatPendingChange(result),
    result.nextStep,
    outcome === 'warnings' && `The task ended with ${exitStatus}; see its log.`,
    needsRestart === true && 'A reboot is required.',
    needsRestart === null && 'Could not determine whether a reboot is required.',
    ...(needsRestart === undefined ? [] : (result.notes ?? [])),
  ].filter((warning) => typeof warning === 'string')
}

/** A job has a page for its steps and its undo. */
const isJobReport = (value: object) => 'stepsWithoutUndo' in value

/** Summarizes a tool's result. Lists, jobs, and results that were truncated to text have no summary. */
export function parseRunReport(value: unknown): RunReport {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || isJobReport(value)) {
    return { summary: null, hasWarning: false }
  }
  const result: ToolResult = value
  const { vmid, task, previous, undo, steps: phases = [] } = result
  const warnings = getWarnings(result)
  const sentences = [
    vmid !== undefined && task && `The new guest has ID ${vmid}.`,
    ...warnings,
    ...(result.restartNotes ?? []),
    previous && `Previous values: ${previous}.`,
    ...phases.map(({ description: label, detail: message }) => `${label}: ${message}`),
  ].filter(Boolean)
  return {
    summary: sentences.join(' ') || null,
    hasWarning: warnings.length > 0 || phases.some(({ skipped }) => skipped),
    isPending: formatPendingChange(result) !== null,
    undo: undo ?? undefined,
  }
}

export const formatProgress = ({ text, share, hasAmount }: RunProgress): string =>
  share === null || hasAmount ? text : `${text}: ${formatPercent(share)}`
