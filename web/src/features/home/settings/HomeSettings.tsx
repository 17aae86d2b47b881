import { useQuery } from '@tanstack/react-query'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'

import { useHasRole } from '../../auth/store.ts'
import { getHomeSettings } from '../api.ts'
import { ExposedEntities } from './ExposedEntities.tsx'
import { HomeAssistantConnection } from './HomeAssistantConnection.tsx'
import { HomeLimitsForm } from './HomeLimitsForm.tsx'
import { ResidentList } from './ResidentList.tsx'

const CONNECTING_POLL_INTERVAL_MS = 1_000

export default function HomeSettings() {
  const query = useQuery({
    queryKey: ['homeSettings'],
    queryFn: getHomeSettings,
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
              <ExposedEntities settings={setup.settings} onChange={reload} />
              <HomeLimitsForm
                key={[
                  setup.settings.leastTemperature,
                  setup.settings.mostTemperature,
                  ...setup.settings.domains,
                ].join()}
                settings={setup.settings}
                unit={setup.unit}
                onChange={reload}
              />
            </>
          )}
          {admin && <ResidentList settings={setup.settings} onChange={reload} />}
        </>
      )}
    </QueryBoundary>
  )
}
