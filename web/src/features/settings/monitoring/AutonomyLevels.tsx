import { getMonitorStatus, getRunbooks, updateAutonomy } from '../../incidents/api.ts'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { AutonomyRequest, AutonomyRules, MonitoredCluster } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { AUTONOMY_LEVELS } from '../../incidents/incidentDisplay.ts'
import { useHasRole } from '../../auth/store.ts'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { Select } from '../../../components/Select.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

const names = AUTONOMY_LEVELS.map(({ name }) => name)

export function AutonomyLevels() {
  const asked = useAnswer('monitor status', getMonitorStatus)
  return (
    <QueryBoundary subject="the autonomy" query={asked}>
      {({ clusters }) => clusters.map((each) => <One key={each.cluster} of={each} onDone={asked.reload} />)}
    </QueryBoundary>
  )
}

/** One cluster, and over it single runbooks and tags. */
function One({ of, onDone }: { readonly of: MonitoredCluster; readonly onDone: () => void }) {
  const { cluster, level, mayAct, rules } = of
  const admin = useHasRole('admin')
  const { busy, refusal, run } = useOrder()
  const title = useClusterStore(({ clusters: all }) => all[cluster]?.header.name ?? cluster)
  const { value: all } = useAnswer(`runbooks ${cluster}`, () => getRunbooks(cluster))
  const tags = useClusterStore(({ clusters: every }) => tagsOf(every[cluster]?.guests.values() ?? [], rules))
  const set = (to: Pick<AutonomyRequest, 'level'> & Partial<AutonomyRequest>) =>
    run(async () => {
      await updateAutonomy({ cluster, ...to })
      onDone()
    })
  return (
    <div className="monitoring-cluster">
      <h3>{title}</h3>
      <fieldset className="monitoring-levels" disabled={!admin || busy}>
        <legend className="sr-only">What Jarvis may do in {title}</legend>
        {AUTONOMY_LEVELS.map(({ name, words }, i) => (
          <label key={name}>
            <input
              type="radio"
              name={`autonomy ${cluster}`}
              checked={level === i}
              onChange={() => void set({ level: i })}
            />
            <span>
              <b>{name}</b> {words}
            </span>
          </label>
        ))}
      </fieldset>
      {mayAct === false && (
        <p className="dim">The API token is monitor-only, so Jarvis only sends alerts at any level.</p>
      )}
      <ErrorMessage error={refusal} />
      {admin && all && (
        <Over
          title="Other levels for single runbooks"
          names={all.map(({ name }) => [name, name.replaceAll('-', ' ')] as const)}
          levels={rules.runbooks}
          onChange={(runbook, to) => void set({ runbook, level: to })}
        />
      )}
      {admin && tags !== '' && (
        <Over
          title="Other levels for guests with a tag"
          names={tags.split(' ').map((tag) => [tag, tag] as const)}
          levels={rules.tags}
          onChange={(tag, to) => void set({ tag, level: to })}
        />
      )}
    </div>
  )
}

/** The tags that guests have, or for which something is set, in one text: that is the same as long as they are. */
const tagsOf = (guests: Iterable<GuestView>, { tags }: AutonomyRules) =>
  [...new Set([...[...guests].flatMap((guest) => guest.tags), ...Object.keys(tags)])].sort().join(' ')

interface OverProps {
  readonly title: string
  /** Each with its words. */
  readonly names: readonly (readonly [string, string])[]
  readonly levels: Readonly<Record<string, number>>
  readonly onChange: (name: string, to: number | null) => void
}

/** Levels in place of the cluster's, by their names. */
function Over({ title, names: all, levels: set, onChange }: OverProps) {
  return (
    <details>
      <summary>{title}</summary>
      <div className="monitoring-over">
        {all.map(([name, words]) => (
          <Select
            key={name}
            label={words}
            value={String(set[name] ?? '')}
            options={[
              ['', 'as the cluster'],
              ...names.map((each, i) => [String(i), each.toLowerCase()] as const),
            ]}
            onChange={(to) => onChange(name, to === '' ? null : Number(to))}
          />
        ))}
      </div>
    </details>
  )
}
