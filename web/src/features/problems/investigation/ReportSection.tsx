import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import type {
  ClaimStatus,
  InvestigationClaim,
  InvestigationReport,
  InvestigationStep,
} from '../../../contract/rest.gen.ts'
import { OfferButton } from '../../actions/fixes/OfferButton.tsx'
import { useHasRole } from '../../auth/store.ts'
import { formatStepName } from './StepList.tsx'

const CLAIM_BADGES: Readonly<Record<ClaimStatus, { readonly label: string; readonly tone: BadgeTone }>> = {
  verified: { label: 'Quote verified', tone: 'ok' },
  quoteNotFound: { label: 'Quote not found in the source', tone: 'bad' },
  noSource: { label: 'No source', tone: 'warn' },
}

interface Props {
  readonly cluster: string
  readonly report: InvestigationReport
  readonly steps: readonly InvestigationStep[]
  readonly showFixes: boolean
}

/** A model's conclusion. Everything is rendered as plain text, because logs can influence it. */
export function ReportSection({ cluster, report, steps, showFixes }: Props) {
  const { cause, confidence, claims, nextStep, fixes } = report
  const isOperator = useHasRole('operator')
  return (
    <div className="stack">
      <div className="inline">
        <h3>Report by a language model</h3>
        {cause !== null && (
          <Badge tone={confidence === 'low' ? 'warn' : 'info'}>Confidence: {confidence}</Badge>
        )}
      </div>
      <p>{cause ?? 'The model found no cause.'}</p>
      {cause !== null && claims.length === 0 && <p className="text-warn">The model cited no evidence.</p>}
      {claims.length > 0 && (
        <ul className="stack" aria-label="Claims">
          {claims.map((claim) => (
            <Claim key={`${claim.text} ${claim.source} ${claim.quote}`} claim={claim} steps={steps} />
          ))}
        </ul>
      )}
      {nextStep !== null && (
        <p>
          <b>Suggested next step:</b> {nextStep}
        </p>
      )}
      {showFixes && isOperator && fixes.length > 0 && (
        <div className="inline">
          <span className="dim">Suggested fixes:</span>
          {fixes.map((fix) => (
            <OfferButton key={`${fix.tool} ${fix.arguments}`} cluster={cluster} offer={fix} />
          ))}
        </div>
      )}
    </div>
  )
}

function Claim({ claim, steps }: { readonly claim: InvestigationClaim } & Pick<Props, 'steps'>) {
  const { text, status, source, quote } = claim
  const { label, tone } = CLAIM_BADGES[status]
  const step = source === null ? undefined : steps.find((candidate) => candidate.source === source)
  return (
    <li>
      <p>
        {text} <Badge tone={tone}>{label}</Badge>
      </p>
      {quote !== null && (
        <blockquote className="mono">{status === 'verified' ? quote : <s>{quote}</s>}</blockquote>
      )}
      {step && <span className="dim">Source: {formatStepName(step)}</span>}
    </li>
  )
}
