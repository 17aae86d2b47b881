import { useQuery } from '@tanstack/react-query'
import { ErrorMessage } from '../../../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../../components/status/QueryBoundary.tsx'
import { monitorStatusQuery, updateAutonomy } from '../../../../../features/problems/api.ts'
import { AUTONOMY_LEVELS } from '../../../../../features/problems/autonomyLevels.ts'
import { useSettingsChange } from '../../../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../../../lib/api/queryClient.ts'
import { OptionButton } from '../../OptionButton.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

/** Sets the autonomy level of every cluster except the demo. */
export default function AutonomyStep({ onDone, onBack }: StepProps) {
  const query = useQuery(monitorStatusQuery)
  const realClusters = query.data?.clusters.filter(({ demo }) => !demo) ?? []
  const hasRealClusters = realClusters.length > 0
  const currentLevels = new Set(realClusters.map(({ level }) => AUTONOMY_LEVELS[level]?.name))
  const save = useSettingsChange({
    stored: realClusters,
    save: async (clusters, level: number) => {
      for (const { cluster, version } of clusters) {
        await updateAutonomy({ level, cluster }, version)
      }
    },
    reload: async () => (await refetchQuery(monitorStatusQuery)).clusters.filter(({ demo }) => !demo),
    labels: { 'rules.level': 'Automatic fixes' },
    onSaved: () => {
      void query.refetch()
      onDone()
    },
  })
  return (
    <QueryBoundary subject="the monitoring status" query={query} lines={3}>
      {({ clusters }) => (
        <div className="stack">
          <p>
            {hasRealClusters
              ? 'What should Jarvis do when a guest crashes or a node goes offline? You can change this later, also per guest tag.'
              : 'In the demo, Jarvis fixes problems automatically. For a real cluster, it asks first by default.'}
          </p>
          {clusters.some(({ mayAct }) => mayAct === false) && (
            <p className="dim">With a monitor-only API token, Jarvis only sends alerts at any level.</p>
          )}
          {hasRealClusters &&
            AUTONOMY_LEVELS.map(({ name, description }, level) => (
              <OptionButton
                key={name}
                title={name}
                description={description}
                disabled={save.isSaving}
                onClick={() => save.submit(level)}
              />
            ))}
          {hasRealClusters && <p className="dim">Current setting: {[...currentLevels].join(', ')}</p>}
          <ErrorMessage error={save.error} />
          <StepButtons onBack={onBack}>
            <button type="button" className="btn" onClick={onDone}>
              {hasRealClusters ? 'Keep current' : 'Next'}
            </button>
          </StepButtons>
        </div>
      )}
    </QueryBoundary>
  )
}
