import type { ChatLine, ChatToolLine } from '../../../contract/rest.gen.ts'

const isOpen = ({ status }: ChatToolLine) => status === 'running' || status === 'awaitingApproval'

/** The lines, with each call that went on after its answer as it ended: what became of it is told further down. */
export function applyToolOutcomes(lines: readonly ChatLine[]): readonly ChatLine[] {
  // Told under the id of the run, or of the approval that it waited for.
  const ends = new Map(
    lines
      .filter(({ role }) => role === 'outcome')
      .flatMap(({ tools }) => tools.flatMap((tool) => [tool.callId, tool.auditId].map((id) => [id, tool]))),
  )
  if (ends.size === 0) {
    return lines
  }
  const ended = (tool: ChatToolLine): ChatToolLine => {
    const end = isOpen(tool) ? ends.get(tool.approvalId ?? tool.auditId) : undefined
    if (!end) {
      return tool
    }
    // The stored time and summary describe only the part of the call that the answer waited for.
    const { status, verdict, isError } = end
    return { ...tool, status, verdict, isError, summary: null, milliseconds: null }
  }
  return lines.map((line) => (line.role === 'assistant' ? { ...line, tools: line.tools.map(ended) } : line))
}

/** Something was changed in it, or may yet be: asked again it would be done twice. */
const hasDeeds = (lines: readonly ChatLine[]): boolean =>
  lines.some(
    ({ role, tools }) =>
      role === 'outcome' ||
      tools.some(({ tier, status }) => tier !== null && tier !== 'green' && status !== 'refused'),
  )

interface Asked {
  readonly last: ChatLine | null
  /** Null when what was done would be done twice, or taken out of the record. */
  readonly replaceable: ChatLine | null
}

/** What the person said last, and whether it may be said anew in its place. */
export function getLastUserMessage(lines: readonly ChatLine[]): Asked {
  const at = lines.findLastIndex(({ role }) => role === 'user')
  const last = lines[at] ?? null
  return { last, replaceable: hasDeeds(lines.slice(at + 1)) ? null : last }
}
