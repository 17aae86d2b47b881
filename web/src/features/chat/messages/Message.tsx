import { lazy, type ReactNode, Suspense } from 'react'
import { ErrorBoundary } from '../../../components/status/ErrorBoundary.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { ChatDetails, ChatLine, ChatProposal, ChatTruncationReason } from '../../../contract/rest.gen.ts'
import { formatCount, formatElapsed, formatUsd } from '../../../lib/format.ts'
import { formatToolArguments, formatToolName } from '../../actions/formatTool.ts'
import { ReadAloudButton } from '../../voice/VoiceControls.tsx'
import { Choices } from './Choices.tsx'
import { ToolCard } from './ToolCard.tsx'
import { splitAnswer } from './transcript.ts'
import './message.css'

const Markdown = lazy(() => import('./Markdown.tsx'))
const ReadResult = lazy(() => import('./ReadResult.tsx'))

const BUILT_IN_PROVIDER = 'built-in'

const truncationNotices: Readonly<Record<ChatTruncationReason, string>> = {
  length: 'The answer was cut off at the model’s output limit.',
  withheld: 'The provider withheld the rest of this answer.',
  serverStopped: 'The server stopped before this answer was complete.',
}

interface Props {
  readonly line: ChatLine
  /** Progress text by call id. */
  readonly progress?: Readonly<Record<string, string>>
  readonly streaming?: boolean
  /** Answers a proposal. Only the latest message has one that is still valid. */
  readonly onReply?: ((text: string) => void) | undefined
  /** Opens the dialog of an offered action. */
  readonly onOpenOffer?: (proposal: ChatProposal) => void
  readonly onRegenerate?: (() => void) | undefined
  readonly onEdit?: (() => void) | undefined
}

export function Message(props: Props) {
  const { line, onEdit } = props
  if (line.role === 'user') {
    return (
      <div className="chat-message" data-role="user">
        <p className="chat-bubble">{line.text}</p>
        {onEdit && (
          <button type="button" className="btn btn-bare btn-small" onClick={onEdit}>
            Edit
          </button>
        )}
      </div>
    )
  }
  if (line.role === 'outcome') {
    return (
      <p className="chat-message" data-role="outcome" data-error={line.tools.some(({ isError }) => isError)}>
        {line.text}
      </p>
    )
  }
  return <Answer {...props} />
}

function Answer({ line, progress = {}, streaming = false, onReply, onOpenOffer, onRegenerate }: Props) {
  const { text, tools, provider, details } = line
  const confirmable = details?.proposals.filter(({ dialogTitle }) => !dialogTitle) ?? []
  return (
    <div className="chat-message" data-role="assistant">
      {tools.length > 0 && (
        <ul className="chat-tools" aria-label="Tool calls">
          {tools.map((tool) => (
            <ToolCard key={tool.callId} tool={tool} progress={progress[tool.callId] ?? null} />
          ))}
        </ul>
      )}
      <div className="chat-text">
        <AnswerText text={text} results={details?.results} />
        {streaming && <p className="dim">{text === '' ? 'Working…' : '…'}</p>}
      </div>
      {details?.cut && <Warning>{truncationNotices[details.cut]}</Warning>}
      {details?.unproven && <Warning>Unverified: “{details.unproven}” No tool call confirms this.</Warning>}
      {onReply && confirmable.length > 0 && <Proposals proposals={confirmable} onReply={onReply} />}
      {details && <Choices details={details} onReply={onReply} onOpen={onOpenOffer} />}
      {provider === BUILT_IN_PROVIDER && <ProviderErrors errors={details?.providerErrors} />}
      <div className="chat-footer">
        {provider !== null && <ProviderBadge provider={provider} details={details} />}
        {details?.stopped && <span className="tag">Stopped</span>}
        {details?.usage && <Cost usage={details.usage} />}
        {details?.timing && <Duration timing={details.timing} />}
        {!streaming && text !== '' && <ReadAloudButton text={text} id={line.at} />}
        {onRegenerate && (
          <button type="button" className="btn btn-bare btn-small" onClick={onRegenerate}>
            Ask again
          </button>
        )}
      </div>
    </div>
  )
}

interface AnswerTextProps {
  readonly text: string
  readonly results: ChatDetails['results']
}

function AnswerText({ text, results }: AnswerTextProps) {
  const plainText = <p className="chat-plain">{text}</p>
  return (
    <ErrorBoundary name="The answer" fallback={plainText}>
      <Suspense fallback={plainText}>
        {splitAnswer(text, results ?? []).map((part, index) =>
          typeof part === 'string' ? (
            // biome-ignore lint/suspicious/noArrayIndexKey: the text of a part grows while it streams
            <Markdown key={index} text={part} />
          ) : (
            <ReadResult key={part.text} result={part} />
          ),
        )}
      </Suspense>
    </ErrorBoundary>
  )
}

const Warning = ({ children }: { readonly children: ReactNode }) => (
  <p className="chat-warning" role="note">
    <StatusIcon shape="triangle" tone="warn" /> {children}
  </p>
)

/** Explains why the built-in assistant answered instead of a model. */
const ProviderErrors = ({ errors }: { readonly errors: ChatDetails['providerErrors'] }) =>
  errors && errors.length > 0 && <p className="chat-provider-errors">{errors.join(' ')}</p>

/** Names the provider, and expands to the reasons why it was selected. */
function ProviderBadge({
  provider,
  details,
}: {
  readonly provider: string
  readonly details: ChatDetails | null
}) {
  if (!details || details.reasons.length === 0) {
    return <span className="tag">{provider}</span>
  }
  return (
    <details className="chat-provider">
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

function Cost({ usage }: { readonly usage: NonNullable<ChatDetails['usage']> }) {
  const tokens = `${formatCount(usage.inputTokens, 'input token')}, ${formatCount(usage.outputTokens, 'output token')}`
  return (
    <span className="dim" title={tokens}>
      {usage.costMicros === 0 ? tokens : formatUsd(usage.costMicros)}
    </span>
  )
}

const Duration = ({ timing }: { readonly timing: NonNullable<ChatDetails['timing']> }) => (
  <span
    className="dim"
    title={
      timing.firstWords === null ? undefined : `Time to first token: ${formatElapsed(timing.firstWords)}`
    }
  >
    {formatElapsed(timing.whole)}
  </span>
)

interface ProposalsProps {
  readonly proposals: readonly ChatProposal[]
  readonly onReply: (text: string) => void
}

/** Actions that the message implied but did not clearly request. */
const Proposals = ({ proposals, onReply }: ProposalsProps) => (
  <fieldset className="chat-proposals" aria-label="Proposed actions">
    {proposals.map(({ tool, args }) => (
      <p key={`${tool} ${JSON.stringify(args)}`}>
        <b>{formatToolName(tool)}</b> <span className="dim">{formatToolArguments(tool, args)}</span>
      </p>
    ))}
    <button type="button" className="btn btn-strong" onClick={() => onReply('yes')}>
      {proposals.length === 1 ? 'Run action' : `Run ${formatCount(proposals.length, 'action')}`}
    </button>
    <button type="button" className="btn" onClick={() => onReply('no')}>
      Dismiss
    </button>
  </fieldset>
)
