import { useQuery } from '@tanstack/react-query'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'

import { useHasRole } from '../../auth/store.ts'
import { homeSettingsQuery } from '../api.ts'
import { ExposedEntities } from './ExposedEntities.tsx'
import { HomeAssistantConnection } from './HomeAssistantConnection.tsx'
import { HomeLimitsForm } from './HomeLimitsForm.tsx'
import { ResidentList } from './ResidentList.tsx'

const CONNECTING_POLL_INTERVAL_MS = 1_000

export default function HomeSettings() {
  const query = useQuery({
    ...homeSettingsQuery,
    refetchInterval: ({ state }) =>
      state.data?.link.state === 'connecting' ? CONNECTING_POLL_INTERVAL_MS : false,
  })
  const admin = useHasRole('admin')
  const reload = () => query.refetch()
  return (
    <QueryBoundary subject="smart home settings" query={query}>
      {(setup) => (
        <>
          <HomeAssistantConnection setup={setup} admin={admin} onChange={reload} />
          {admin && setup.address !== null && (
            <>
              <ExposedEntities setup={setup} />
              <HomeLimitsForm setup={setup} />
            </>
          )}
          {admin && <ResidentList setup={setup} />}
        </>
      )}
    </QueryBoundary>
  )
}
