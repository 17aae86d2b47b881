import type { ChatLine, ChatToolLine, ResultView } from '../../../contract/rest.gen.ts'
import type { StreamingReply } from '../store.ts'

const isOpen = ({ status }: ChatToolLine) => status === 'running' || status === 'awaitingApproval'

/** Updates each call that outlasted its answer with the result from a later outcome line. */
export function applyToolOutcomes(lines: readonly ChatLine[]): readonly ChatLine[] {
  // An outcome carries the id of the run or of the approval.
  const outcomes = new Map(
    lines
      .filter(({ role }) => role === 'outcome')
      .flatMap(({ tools }) => tools.flatMap((tool) => [tool.callId, tool.auditId].map((id) => [id, tool]))),
  )
  if (outcomes.size === 0) {
    return lines
  }
  const applyOutcome = (tool: ChatToolLine): ChatToolLine => {
    const outcome = isOpen(tool) ? outcomes.get(tool.approvalId ?? tool.auditId) : undefined
    if (!outcome) {
      return tool
    }
    // The stored time and summary describe only the part of the call that the answer waited for.
    const { status, verdict, isError, verification = null, result = null } = outcome
    return { ...tool, status, verdict, isError, verification, result, summary: null, milliseconds: null }
  }
  return lines.map((line) =>
    line.role === 'assistant' ? { ...line, tools: line.tools.map(applyOutcome) } : line,
  )
}

/** True if these lines made a change or still may, so that regenerating them would repeat it. */
const hasActions = (lines: readonly ChatLine[]): boolean =>
  lines.some(
    ({ role, tools }) =>
      role === 'outcome' ||
      tools.some(({ tier, status }) => tier !== null && tier !== 'green' && status !== 'refused'),
  )

interface LastUserMessage {
  readonly last: ChatLine | null
  /** Null if replacing the message would repeat an action or remove it from the transcript. */
  readonly replaceable: ChatLine | null
}

export function getLastUserMessage(lines: readonly ChatLine[]): LastUserMessage {
  const index = lines.findLastIndex(({ role }) => role === 'user')
  const last = lines[index] ?? null
  return { last, replaceable: hasActions(lines.slice(index + 1)) ? null : last }
}

/** Splits an answer into its Markdown, and the results that replace their own text in it. */
export function splitAnswer(text: string, results: readonly ResultView[]): readonly (string | ResultView)[] {
  const parts: (string | ResultView)[] = []
  let rest = text
  for (const result of results) {
    const start = rest.indexOf(result.text)
    if (start >= 0) {
      parts.push(rest.slice(0, start).trim(), result)
      rest = rest.slice(start + result.text.length).trim()
    }
  }
  return [...parts, rest].filter((part) => part !== '')
}

/** Converts an answer in progress to the shape of a stored line. */
export const toChatLine = ({
  text,
  provider,
  tools,
  model,
  reasons,
  providerErrors,
  unproven,
  proposals,
  choices,
  results,
}: StreamingReply): ChatLine => ({
  number: 0,
  role: 'assistant',
  text,
  at: '',
  provider,
  tools,
  details: {
    model,
    reasons,
    providerErrors,
    usage: null,
    unproven,
    proposals,
    choices,
    results,
    error: null,
    stopped: false,
    cut: null,
    timing: null,
  },
})
