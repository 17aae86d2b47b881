import { Panel } from '../../components/layout/Panel.tsx'
import type { Problem } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { BACKUP_SERVER_CLUSTER } from '../../lib/routing/paths.ts'
import { ProblemList } from './ProblemList.tsx'
import { useProblems, useResourceProblems } from './useProblems.ts'

/** The problems of a guest, node or storage, for its page. Renders nothing if there are none. */
export function ResourceProblems({ cluster, target }: { readonly cluster: string; readonly target: string }) {
  const { problems, error } = useResourceProblems(cluster, target)
  return <ProblemsPanel scope={cluster} problems={problems} error={error} currentTarget={target} />
}

/** The problems of all backup servers. Renders nothing if there are none. */
export function BackupServerProblems() {
  const { data, error } = useProblems('')
  const problems = data?.items.filter(({ cluster }) => cluster === BACKUP_SERVER_CLUSTER) ?? []
  return <ProblemsPanel scope="" problems={problems} error={error} />
}

interface Props {
  readonly scope: string
  readonly problems: readonly Problem[]
  readonly error: Error | null
  readonly currentTarget?: string
}

function ProblemsPanel({ scope, problems, error, currentTarget }: Props) {
  const [worst] = problems
  return (
    <>
      {error && <p className="stale-notice">Cannot load problems. {describeError(error).message}</p>}
      {worst && (
        <Panel title="Problems" className={`card-alert resource-problems resource-problems-${worst.level}`}>
          <ProblemList scope={scope} problems={problems} currentTarget={currentTarget} />
        </Panel>
      )}
    </>
  )
}
