import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { ProblemPage } from '../../contract/rest.gen.ts'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useIsScopedUser } from '../auth/store.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { useClusterStatuses } from '../clusters/useClusterStatuses.ts'
import { AutonomyStatus } from './AutonomyStatus.tsx'
import { CollapsedSection } from './CollapsedSection.tsx'
import { DailyDigest } from './DailyDigest.tsx'
import { ProblemDetail } from './ProblemDetail.tsx'
import { ProblemList } from './ProblemList.tsx'
import { formatProblemCount } from './problemDisplay.ts'
import { ResolvedProblems } from './ResolvedProblems.tsx'
import { RecommendationsPanel } from './recommendations/RecommendationsPanel.tsx'
import { UncheckedList } from './unchecked/UncheckedList.tsx'
import { useProblems } from './useProblems.ts'

export default function ProblemsPage({ cluster, params: { id } }: PageProps) {
  return id === undefined ? <Lists scope={cluster} /> : <ProblemDetail key={id} scope={cluster} id={id} />
}

function Lists({ scope }: { readonly scope: string }) {
  const problems = useProblems(scope)
  const isScoped = useIsScopedUser()
  const [{ show }] = useQueryParams()
  const hasUnchecked = useHealthStore(({ all }) =>
    Object.entries(all).some(
      ([key, { state }]) => (scope === '' || key === scope) && state.uncheckedCount > 0,
    ),
  )
  const count = problems.data?.count ?? 0
  return (
    <Page
      title="Problems"
      status={
        <span role="status">
          {count > 0 && <b className="problem-count">{count.toLocaleString('en')} open</b>}
        </span>
      }
      actions={<AutonomyStatus cluster={scope} />}
    >
      <Panel
        title="Open problems"
        link={isScoped ? undefined : { label: 'Runbooks', to: scopedPath(scope, 'automation') }}
      >
        <QueryBoundary subject="problems" query={problems} lines={2}>
          {(page) => <OpenProblems scope={scope} page={page} />}
        </QueryBoundary>
      </Panel>
      <RecommendationsPanel cluster={scope} />
      <div className="card problem-extras">
        <CollapsedSection title="Resolved problems">
          <ResolvedProblems scope={scope} />
        </CollapsedSection>
        {(hasUnchecked || show === 'unchecked') && (
          <CollapsedSection title="Not checked" defaultOpen={show === 'unchecked'}>
            <UncheckedList cluster={scope} />
          </CollapsedSection>
        )}
        <DailyDigest />
      </div>
    </Page>
  )
}

function OpenProblems({ scope, page }: { readonly scope: string; readonly page: ProblemPage }) {
  const { items, count, error } = page
  return (
    <>
      {error !== null && (
        <Notice title="This list may be incomplete" tone="bad" banner>
          <p>{error}</p>
        </Notice>
      )}
      {count === 0 && error === null && <NoProblems scope={scope} />}
      {count > 0 && <ProblemList scope={scope} problems={items} />}
      {count > items.length && (
        <p className="dim">
          Only the worst {items.length} of {formatProblemCount(count)} are listed.
        </p>
      )}
    </>
  )
}

/** An empty list does not mean that a cluster is healthy while its state is unknown. */
function NoProblems({ scope }: { readonly scope: string }) {
  const clusters = useClusterStatuses(scope)
  const unknown = clusters.filter(({ health }) => health.level === 'unknown')
  return (
    <>
      <p className="dim">{unknown.length > 0 ? 'No known problems' : 'No open problems'}</p>
      {unknown.map(({ key, name, health }) => (
        <p key={key} className="text-warn">
          {clusters.length > 1 && `${name} · `}
          {health.summary}
        </p>
      ))}
    </>
  )
}
