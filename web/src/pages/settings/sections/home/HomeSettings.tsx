import { useEffect } from 'react'
import { homeSetup } from '../../../../api/home.ts'
import { useAnswer } from '../../../../hub/useAnswer.ts'
import { wait } from '../../../../lib/wait.ts'
import { useMay } from '../../../../stores/session.ts'
import { Told } from '../../../../ui/Told.tsx'
import { Bounds } from './Bounds.tsx'
import { Connection } from './Connection.tsx'
import { Exposed } from './Exposed.tsx'
import { Residents } from './Residents.tsx'

/** While Home Assistant is being asked, it is looked again so soon. */
const AGAIN = 1_000

/** Home Assistant, what of it is exposed, and who lives in the house. */
export default function HomeSettings() {
  const asked = useAnswer('home setup', homeSetup)
  const admin = useMay('admin')
  const { busy, reload } = asked
  const waits = asked.value?.link.state === 'connecting' && !busy
  useEffect(() => {
    if (!waits) {
      return
    }
    const left = new AbortController()
    void wait(AGAIN, left.signal).then(() => left.signal.aborted || reload())
    return () => left.abort()
  }, [waits, reload])
  return (
    <Told what="how the house is set up" asked={asked}>
      {(setup) => (
        <>
          <Connection setup={setup} admin={admin} onChange={reload} />
          {admin && setup.address !== null && (
            <>
              <Exposed settings={setup.settings} onChange={reload} />
              <Bounds
                key={JSON.stringify(setup.settings)}
                settings={setup.settings}
                unit={setup.unit}
                onChange={reload}
              />
            </>
          )}
          {admin && <Residents settings={setup.settings} onChange={reload} />}
        </>
      )}
    </Told>
  )
}
