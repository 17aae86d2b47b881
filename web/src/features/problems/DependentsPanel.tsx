import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { DependencyGaps, DependencyLinks } from '../dependencies/DependencyLinks.tsx'
import { getProblemDependents } from './api.ts'

/** Hidden if nothing is known to depend on the problem's target. */
export function DependentsPanel({ cluster, id }: { readonly cluster: string; readonly id: string }) {
  const { data } = useQuery({
    queryKey: ['problem-dependents', cluster, id],
    queryFn: () => getProblemDependents(id),
  })
  if (!data || data.neededBy.length === 0) {
    return null
  }
  return (
    <Panel title="Dependents">
      <div className="stack">
        <DependencyLinks cluster={cluster} items={data.neededBy} />
        <DependencyGaps sentences={data.unknown} />
      </div>
    </Panel>
  )
}
