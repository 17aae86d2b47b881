import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useShallow } from 'zustand/react/shallow'
import { OptionList } from '../../../../components/forms/OptionList.tsx'
import { Select } from '../../../../components/forms/Select.tsx'
import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../components/status/QueryBoundary.tsx'
import type { AutonomyRequest, MonitoredCluster } from '../../../../contract/rest.gen.ts'
import { useHasRole } from '../../../../features/auth/store.ts'
import { formatRunbookName } from '../../../../features/automation/runbookDisplay.ts'
import { useRunbooks } from '../../../../features/automation/useRunbooks.ts'
import { useClusterStore } from '../../../../features/clusters/store.ts'
import { monitorStatusQuery, updateAutonomy } from '../../../../features/problems/api.ts'
import { AUTONOMY_LEVELS } from '../../../../features/problems/autonomyLevels.ts'
import { useSettingsChange } from '../../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../../lib/api/queryClient.ts'
import './monitoring-settings.css'

const LEVEL_OPTIONS = AUTONOMY_LEVELS.map(({ name, description }, level) => ({
  value: String(level),
  label: name,
  detail: description,
}))
const OVERRIDE_OPTIONS = [{ value: '', label: 'Same as cluster' }, ...LEVEL_OPTIONS]

export function AutonomyLevels() {
  const status = useQuery(monitorStatusQuery)
  return (
    <QueryBoundary subject="the settings for automatic fixes" query={status}>
      {({ clusters }) =>
        clusters.map((monitored) => <ClusterAutonomy key={monitored.cluster} monitored={monitored} />)
      }
    </QueryBoundary>
  )
}

const LABELS = {
  rules: '',
  level: 'Automatic fixes',
  runbooks: 'Overrides by runbook',
  tags: 'Overrides by guest tag',
}

function ClusterAutonomy({ monitored }: { readonly monitored: MonitoredCluster }) {
  const { cluster, level, mayAct, rules } = monitored
  const isAdmin = useHasRole('admin')
  const client = useQueryClient()
  const clusterName = useClusterStore(({ clusters }) => clusters[cluster]?.header.name ?? cluster)
  const runbooks = useRunbooks(cluster).data
  const tags = useClusterStore(
    useShallow(({ clusters }) => {
      const guestTags = [...(clusters[cluster]?.guests.values() ?? [])].flatMap((guest) => guest.tags)
      return [...new Set([...guestTags, ...Object.keys(rules.tags)])].sort()
    }),
  )
  const update = useSettingsChange({
    stored: monitored,
    save: async ({ version }, change: AutonomyRequest) => {
      await updateAutonomy({ cluster, ...change }, version)
    },
    reload: async () =>
      (await refetchQuery(monitorStatusQuery)).clusters.find((other) => other.cluster === cluster),
    onSaved: () => client.invalidateQueries(monitorStatusQuery),
    labels: LABELS,
  })
  return (
    <div className="stack">
      <fieldset className="autonomy-levels" disabled={!isAdmin || update.isSaving}>
        <OptionList
          label={`Automatic fixes in ${clusterName}`}
          value={String(level)}
          options={LEVEL_OPTIONS}
          onChange={(value) => update.submit({ level: Number(value) })}
        />
      </fieldset>
      {mayAct === false && (
        <p className="dim">The API token is monitor-only, so Jarvis only sends alerts at any level.</p>
      )}
      <ErrorMessage error={update.error} />
      {isAdmin && runbooks && (
        <Overrides
          title="Overrides by runbook"
          items={runbooks.map(({ name }) => [name, formatRunbookName(name)] as const)}
          levels={rules.runbooks}
          onChange={(runbook, override) => update.submit({ runbook, level: override })}
        />
      )}
      {isAdmin && tags.length > 0 && (
        <Overrides
          title="Overrides by guest tag"
          items={tags.map((tag) => [tag, tag] as const)}
          levels={rules.tags}
          onChange={(tag, override) => update.submit({ tag, level: override })}
        />
      )}
    </div>
  )
}

interface OverridesProps {
  readonly title: string
  readonly items: readonly (readonly [name: string, label: string])[]
  readonly levels: Readonly<Record<string, number>>
  readonly onChange: (name: string, level: number | null) => void
}

const Overrides = ({ title, items, levels, onChange }: OverridesProps) => (
  <details className="autonomy-overrides">
    <summary>{title}</summary>
    <div>
      {items.map(([name, label]) => (
        <Select
          key={name}
          label={label}
          value={String(levels[name] ?? '')}
          options={OVERRIDE_OPTIONS}
          onChange={(value) => onChange(name, value === '' ? null : Number(value))}
        />
      ))}
    </div>
  </details>
)
