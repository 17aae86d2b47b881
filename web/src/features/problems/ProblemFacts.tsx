import { Link } from '@tanstack/react-router'
import { Fragment, type ReactNode } from 'react'
import { Badge } from '../../components/status/Badge.tsx'
import type { Problem, ProblemFixState } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { targetHref } from '../../lib/routing/paths.ts'
import { Advice } from '../actions/fixes/Advice.tsx'
import { FixCommands } from '../actions/fixes/FixCommands.tsx'
import { findTaskLogPath } from './findTaskLogPath.ts'
import { getOwnCluster } from './problemDisplay.ts'
import { getCause, getMeasurement } from './problemLead.ts'
import './problems.css'

const MAX_AFFECTED_IN_LIST = 8

const FIX_PREFIXES: Partial<Record<ProblemFixState, string>> = {
  proposed: 'Awaiting approval',
  running: 'Running',
  verifying: 'Verifying',
  applied: 'Applied',
}

interface Props {
  readonly problem: Problem
  /** The target whose page shows the facts. It is not listed if it is the only affected resource. */
  readonly currentTarget?: string | undefined
  /** Shows all affected resources and related messages, for the problem's own page. */
  readonly isComplete?: boolean
}

export const useIsSilenced = ({ silencedUntil }: Problem): boolean =>
  useClockStore(({ now }) => silencedUntil !== null && Date.parse(silencedUntil) > now)

/** What is affected, the fix, and who acknowledged or silenced the problem. A row shows the cause itself. */
export function ProblemFacts({ problem, currentTarget, isComplete = false }: Props) {
  const { related, affected, fix } = problem
  const isOpen = problem.resolvedAt === null
  const measurement = getMeasurement(problem)
  const hasCause = getCause(problem) !== null || problem.modelCause !== null
  return (
    <dl className="problem-facts" data-complete={isComplete}>
      {problem.notChecked && (
        <Fact label="Status">
          <Badge tone="neutral">Not checked</Badge> {problem.notChecked}
        </Fact>
      )}
      {affected.some(({ target }) => target !== currentTarget) && (
        <Fact label="Affected">
          <AffectedLinks problem={problem} limit={isComplete ? affected.length : MAX_AFFECTED_IN_LIST} />
        </Fact>
      )}
      {measurement !== null && (isComplete || hasCause) && <Fact label="State">{measurement}</Fact>}
      {isComplete && related.length > 0 && (
        <Fact label="Related">
          <ul>
            {[...new Set(related)].map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </Fact>
      )}
      {isComplete && (hasCause || problem.cause === null) && (
        <Fact label="Cause">
          <Cause problem={problem} fallback="Unknown" />
        </Fact>
      )}
      {(isOpen || fix.state === 'applied') && <FixFact problem={problem} isComplete={isComplete} />}
      <StatusFacts problem={problem} />
    </dl>
  )
}

/** The cause that Jarvis found, or else the one that a model suggested. */
export function Cause({ problem, fallback }: { readonly problem: Problem; readonly fallback: string }) {
  const cause = getCause(problem)
  if (cause !== null) {
    return cause
  }
  if (problem.modelCause !== null) {
    return (
      <>
        <span className="dim">Suggested by a language model:</span> {problem.modelCause}
      </>
    )
  }
  return problem.fix.state === 'planning' && problem.cause === null ? 'Investigating…' : fallback
}

function StatusFacts({ problem }: { readonly problem: Problem }) {
  const { acknowledgedBy, silencedUntil } = problem
  const isSilenced = useIsSilenced(problem)
  return (
    <>
      {acknowledgedBy !== null && (
        <Fact label="Status">
          {withReason(`Acknowledged by ${acknowledgedBy}`, problem.acknowledgeReason)}
        </Fact>
      )}
      {isSilenced && silencedUntil !== null && (
        <Fact label="Status">
          {withReason(
            `Silenced by ${problem.silencedBy ?? 'Jarvis'} until ${formatTimestamp(silencedUntil)}`,
            problem.silenceReason,
          )}
        </Fact>
      )}
    </>
  )
}

const withReason = (text: string, reason: string | null) => (reason ? `${text}: ${reason}` : text)

const Fact = ({ label, children }: { readonly label: string; readonly children: ReactNode }) => (
  <div>
    <dt>{label}</dt>
    <dd>{children}</dd>
  </div>
)

function AffectedLinks({ problem, limit }: { readonly problem: Problem; readonly limit: number }) {
  const { affected, affectedCount } = problem
  const shown = affected
    .slice(0, limit)
    .map((resource) => ({ ...resource, cluster: resource.cluster ?? problem.cluster }))
  return (
    <>
      {shown.map(({ cluster, target, name, isReplaced }, index) => (
        <Fragment key={`${cluster} ${target}`}>
          {index > 0 && ', '}
          {cluster === null || isReplaced === true ? (
            name
          ) : (
            <Link className="link" to={targetHref(cluster, target)}>
              {name}
            </Link>
          )}
        </Fragment>
      ))}
      {affectedCount > shown.length && ` and ${(affectedCount - shown.length).toLocaleString('en')} more`}
    </>
  )
}

function FixFact({ problem, isComplete }: { readonly problem: Problem; readonly isComplete: boolean }) {
  const { state, action, note, advice, offers, commands } = problem.fix
  const hasButton = offers.length > 0 || state === 'proposed'
  const prefix = FIX_PREFIXES[state]
  const taskLogPath = findTaskLogPath(problem)
  const { kind, cluster, target } = problem
  return (
    <Fact label="Fix">
      {prefix && action !== null ? (
        <>
          <b>{prefix}:</b> {action.replace(/\.$/, '')}.
        </>
      ) : (
        <Advice cluster={getOwnCluster(problem)} target={target} text={advice} />
      )}{' '}
      {taskLogPath !== null && (
        <Link className="link" to={taskLogPath} href={taskLogPath}>
          View task log
        </Link>
      )}
      {kind.startsWith('app-') && cluster !== null && (
        <Link className="link" to={`${targetHref(cluster, target)}/apps`}>
          View apps
        </Link>
      )}
      {note !== null && <p className="dim problem-note">{note}</p>}
      {(isComplete || !hasButton) && <FixCommands commands={commands} collapsed={hasButton} />}
    </Fact>
  )
}
