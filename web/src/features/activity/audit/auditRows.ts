import type { BadgeTone } from '../../../components/Badge.tsx'
import type { AuditRowView } from '../../../contract/rest.gen.ts'
import { formatVerdict } from './auditLabels.ts'

export interface AuditResult {
  readonly label: string
  readonly tone: BadgeTone
}

/** One action with all its loaded audit entries. */
export interface AuditAction {
  /** The earliest entry, which names the actor, tool and channel. */
  readonly first: AuditRowView
  /** Oldest first. */
  readonly entries: readonly AuditRowView[]
  readonly target: string | null
  readonly result: AuditResult
}

const OUTCOMES: Readonly<Record<string, AuditResult>> = {
  Completed: { label: 'Completed', tone: 'ok' },
  Failed: { label: 'Failed', tone: 'bad' },
  Unknown: { label: 'Unknown', tone: 'warn' },
}

/** Returns an empty object if the payload was deleted or is not valid JSON. */
export function parsePayload({ text }: AuditRowView): Readonly<Record<string, unknown>> {
  try {
    return JSON.parse(text ?? '{}') ?? {}
  } catch {
    return {}
  }
}

/** A verdict only says that a call was allowed to run. Its success is in the outcome entry. */
export function getEntryResult(entry: AuditRowView): AuditResult {
  const { part, verdict } = entry
  if (part === 'outcome' || part === 'reconciled') {
    return OUTCOMES[String(parsePayload(entry).outcome)] ?? { label: 'Ended', tone: 'neutral' }
  }
  const label = formatVerdict(verdict)
  if (verdict.startsWith('DENY')) {
    return { label, tone: 'bad' }
  }
  return { label, tone: verdict.startsWith('NEEDS') ? 'warn' : 'info' }
}

function findTarget(entries: readonly AuditRowView[]): string | null {
  for (const entry of entries) {
    const { targets } = parsePayload(entry)
    if (Array.isArray(targets) && targets.length > 0) {
      return targets.join(', ')
    }
  }
  return null
}

/**
 * The request, approval and run of a confirmed call have three different ids. Finds the request by its
 * digest, and the approval if exactly one by that approver lies between the request and the run.
 */
function findApprovalEntries(
  run: AuditRowView,
  candidates: readonly AuditRowView[],
): readonly AuditRowView[] {
  const { approvedBy } = parsePayload(run)
  if (run.part !== 'intent' || typeof approvedBy !== 'string') {
    return []
  }
  const sameTool = candidates.filter(({ tool }) => tool === run.tool)
  const request = sameTool.findLast(
    ({ verdict, digest, actor }) =>
      verdict.startsWith('NEEDS') && digest === run.digest && actor === run.actor,
  )
  if (!request) {
    return []
  }
  const approvals = sameTool.filter(
    ({ verdict, actor, seq }) =>
      verdict === 'APPROVED' && actor === `person:${approvedBy}` && seq > request.seq,
  )
  return approvals.length === 1 ? [request, ...approvals] : [request]
}

/** Groups audit entries into actions, newest first. */
export function groupAuditEntries(entries: readonly AuditRowView[]): AuditAction[] {
  const groups = new Map<string, AuditRowView[]>()
  let unmatched: AuditRowView[] = []
  for (const entry of [...entries].sort((left, right) => left.seq - right.seq)) {
    const related = findApprovalEntries(entry, unmatched)
    if (related.length > 0) {
      unmatched = unmatched.filter((candidate) => !related.includes(candidate))
    }
    const adopted = related.flatMap(({ id }) => groups.get(id) ?? [])
    for (const { id } of related) {
      groups.delete(id)
    }
    groups.set(entry.id, [...adopted, ...(groups.get(entry.id) ?? []), entry])
    if (entry.verdict === 'APPROVED' || entry.verdict.startsWith('NEEDS')) {
      unmatched.push(entry)
    }
  }
  return [...groups.values()]
    .flatMap((group) => {
      const first = group[0]
      const last = group.at(-1)
      return first && last
        ? [{ first, entries: group, target: findTarget(group), result: getEntryResult(last) }]
        : []
    })
    .sort((left, right) => right.first.seq - left.first.seq)
}
