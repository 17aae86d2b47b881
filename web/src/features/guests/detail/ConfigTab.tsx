import { getGuestConfig } from '../api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { Notice } from '../../../components/Notice.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import type { GuestTabProps } from './GuestPage.tsx'

export function ConfigTab({ cluster, guest }: GuestTabProps) {
  const asked = useAnswer(`config ${cluster} ${guest.vmid}`, () => getGuestConfig(cluster, guest.vmid))
  return (
    <section className="panel detail-facts" aria-labelledby="config-title">
      <h2 id="config-title">Configuration</h2>
      <QueryBoundary subject="the configuration" query={asked} lines={10}>
        {({ entries }) =>
          entries.length === 0 ? (
            <Notice title="Nothing configured" />
          ) : (
            <dl className="config">
              {entries.map(({ key, value }) => (
                <div key={key}>
                  <dt>{key}</dt>
                  <dd>{value}</dd>
                </div>
              ))}
            </dl>
          )
        }
      </QueryBoundary>
    </section>
  )
}
