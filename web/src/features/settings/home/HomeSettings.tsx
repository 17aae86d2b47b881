import { useEffect } from 'react'
import { getHomeSettings } from '../../home/api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { sleep } from '../../../lib/sleep.ts'
import { useHasRole } from '../../auth/store.ts'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { HomeLimitsForm } from './HomeLimitsForm.tsx'
import { HomeAssistantConnection } from './HomeAssistantConnection.tsx'
import { ExposedEntities } from './ExposedEntities.tsx'
import { ResidentList } from './ResidentList.tsx'

/** While Home Assistant is being asked, it is looked again so soon. */
const AGAIN = 1_000

/** Home Assistant, what of it is exposed, and who lives in the house. */
export default function HomeSettings() {
  const asked = useAnswer('home setup', getHomeSettings)
  const admin = useHasRole('admin')
  const { busy, reload } = asked
  const waits = asked.value?.link.state === 'connecting' && !busy
  useEffect(() => {
    if (!waits) {
      return
    }
    const left = new AbortController()
    void sleep(AGAIN, left.signal).then(() => left.signal.aborted || reload())
    return () => left.abort()
  }, [waits, reload])
  return (
    <QueryBoundary subject="how the house is set up" query={asked}>
      {(setup) => (
        <>
          <HomeAssistantConnection setup={setup} admin={admin} onChange={reload} />
          {admin && setup.address !== null && (
            <>
              <ExposedEntities settings={setup.settings} onChange={reload} />
              <HomeLimitsForm
                key={JSON.stringify(setup.settings)}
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
