import { lazy, Suspense } from 'react'
import { getChatProviders } from '../api.ts'
import type { ChatDetails, ChatLine, ChatTruncationReason } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { formatElapsed, formatUsd } from '../../../lib/format.ts'
import { formatToolArguments, formatToolName } from '../../tools/formatTool.ts'
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ReadAloudButton } from '../../voice/VoiceControls.tsx'
import { ToolCard } from './ToolCard.tsx'
import './message.css'

const Markdown = lazy(() => import('./Markdown.tsx'))

/** What understands without a model. */
const BUILT_IN = 'built-in'

interface Props {
  readonly line: ChatLine
  /** How far its calls are. */
  readonly progress?: Readonly<Record<string, string>>
  readonly waiting?: boolean
  /** What it offers may still be taken. */
  readonly newest: boolean
  readonly onSay: (words: string) => void
  readonly onAgain: (() => void) | null
  readonly onEdit: (() => void) | null
}

const Cuts: Readonly<Record<ChatTruncationReason, string>> = {
  length: 'The model’s answer was cut at its length limit.',
  withheld: 'The provider withheld the rest of this answer.',
  serverStopped: 'The server stopped before this answer was whole.',
}

/** A line of a conversation; an answer with who gave it, why, what it did and what that cost. */
export function Message({ line, progress = {}, waiting = false, newest, onSay, onAgain, onEdit }: Props) {
  const { role, text, tools, provider, details } = line
  if (role === 'user') {
    return (
      <div className="chat-line" data-role="user">
        <p className="chat-asked">{text}</p>
        {onEdit && (
          <button type="button" className="chat-again" onClick={onEdit}>
            Edit
          </button>
        )}
      </div>
    )
  }
  if (role === 'outcome') {
    return (
      <p className="chat-line" data-role="outcome" data-error={tools.some(({ isError }) => isError)}>
        {text}
      </p>
    )
  }
  return (
    <div className="chat-line" data-role="assistant">
      {tools.length > 0 && (
        <ul className="chat-tools" aria-label="What was called">
          {tools.map((tool) => (
            <ToolCard key={tool.callId} tool={tool} progress={progress[tool.callId] ?? null} />
          ))}
        </ul>
      )}
      <div className="chat-text">
        <ErrorBoundary name="The answer" fallback={<p className="chat-plain">{text}</p>}>
          <Suspense fallback={<p className="chat-plain">{text}</p>}>
            <Markdown text={text} />
          </Suspense>
        </ErrorBoundary>
        {waiting && <p className="chat-wait">{text === '' ? 'Jarvis is looking…' : '…'}</p>}
      </div>
      {details && <Doubts details={details} />}
      {newest && details && details.proposals.length > 0 && <Offers details={details} onSay={onSay} />}
      {provider === BUILT_IN && details && <Instead reasons={details.reasons} />}
      <div className="chat-foot">
        {provider !== null && <Badge provider={provider} details={details} />}
        {details?.stopped && <span className="tag">stopped</span>}
        {details?.usage && <Cost usage={details.usage} />}
        {details?.timing && <Took timing={details.timing} />}
        {!waiting && text !== '' && <ReadAloudButton text={text} as={line.at} />}
        {onAgain && (
          <button type="button" className="chat-again" onClick={onAgain}>
            Ask again
          </button>
        )}
      </div>
    </div>
  )
}

/** What is not to be relied on in it. */
const Doubts = ({ details: { cut, unproven } }: { details: ChatDetails }) => (
  <>
    {cut && (
      <p className="chat-unproven" role="note">
        <StatusIcon shape="triangle" tone="warn" /> {Cuts[cut]}
      </p>
    )}
    {unproven && (
      <p className="chat-unproven" role="note">
        <StatusIcon shape="triangle" tone="warn" /> Without a receipt: “{unproven}” Nothing here shows that this was
        done.
      </p>
    )}
  </>
)

/** Why the models that were to answer could not be asked. */
function Instead({ reasons }: { reasons: readonly string[] }) {
  const { value } = useAnswer('chat providers', getChatProviders)
  // A provider's error starts with its name, except for a TLS error.
  const isErrorOf = (name: string, reason: string) =>
    reason.startsWith(`${name} `) || reason.startsWith(`Cannot connect securely to ${name}:`)
  const failed = reasons.filter((reason) => value?.some(({ name }) => isErrorOf(name, reason)))
  return failed.length > 0 && <p className="chat-instead">{failed.join(' ')}</p>
}

/** Who answered; opened it tells why. */
function Badge({ provider, details }: { provider: string; details: ChatDetails | null }) {
  if (!details || details.reasons.length === 0) {
    return <span className="tag">{provider}</span>
  }
  return (
    <details className="chat-badge">
      <summary className="tag" title={details.reasons.join('\n')}>
        {provider}
      </summary>
      <ul>
        {details.model !== null && <li>Model: {details.model}</li>}
        {details.reasons.map((reason) => (
          <li key={reason}>{reason}</li>
        ))}
      </ul>
    </details>
  )
}

function Cost({ usage }: { usage: NonNullable<ChatDetails['usage']> }) {
  const { inputTokens, outputTokens, costMicros } = usage
  const tokens = `${inputTokens} tokens read, ${outputTokens} written`
  return (
    <span className="mono dim" title={tokens}>
      {costMicros === 0 ? tokens : formatUsd(costMicros)}
    </span>
  )
}

function Took({ timing: { firstWords, whole } }: { timing: NonNullable<ChatDetails['timing']> }) {
  return (
    <span
      className="mono dim"
      title={firstWords === null ? undefined : `Its first words came after ${formatElapsed(firstWords)}`}
    >
      {formatElapsed(whole)}
    </span>
  )
}

/** What was not asked for plainly enough to be done. */
const Offers = ({ details, onSay }: { details: ChatDetails; onSay: (words: string) => void }) => (
  <fieldset className="chat-offers" aria-label="What could be done">
    {details.proposals.map(({ tool, args }) => (
      <p key={`${tool} ${JSON.stringify(args)}`}>
        <b>{formatToolName(tool)}</b> <span className="dim">{formatToolArguments(args)}</span>
      </p>
    ))}
    <button type="button" className="btn btn-strong" onClick={() => onSay('yes')}>
      Yes, do it
    </button>
    <button type="button" className="btn" onClick={() => onSay('no')}>
      No
    </button>
  </fieldset>
)
