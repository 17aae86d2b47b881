import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { DependencyItem } from '../../../contract/rest.gen.ts'
import { DependencyGaps, DependencyLinks } from '../../dependencies/DependencyLinks.tsx'
import { getGuestDependencies } from '../api.ts'
import type { GuestProps } from './guestProps.ts'
import { useGuestQuery } from './useGuestQuery.ts'

export function DependenciesPanel({ cluster, guest }: GuestProps) {
  const query = useGuestQuery('guestDependencies', cluster, guest.vmid, getGuestDependencies)
  const list = (items: readonly DependencyItem[]) =>
    items.length === 0 ? 'Nothing known' : <DependencyLinks cluster={cluster} items={items} />
  return (
    <Panel title="Dependencies">
      <QueryBoundary query={query} subject="dependencies" lines={2}>
        {({ needs, neededBy, unknown }) => (
          <div className="stack">
            <DescriptionList
              rows={[
                ['Needs', list(needs)],
                ['Needed by', list(neededBy)],
              ]}
            />
            <DependencyGaps sentences={unknown} />
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}
