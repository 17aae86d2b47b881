import { useMutation } from '@tanstack/react-query'
import { ChevronDown, ChevronUp } from 'lucide-react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { SceneView } from '../../contract/rest.gen.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { isUnfinished, resetScene, startScene, useScenes } from './api.ts'
import { usePanelStore } from './panelStore.ts'
import { SceneDetail } from './SceneDetail.tsx'
import { SceneTile } from './SceneTile.tsx'
import './demo.css'

const select = (selected: string | null) => usePanelStore.setState({ selected })

/** The demo's scenes. Renders nothing for users who cannot play them, or if the demo has none. */
export default function TryItPanel({ cluster }: { readonly cluster: string }) {
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const mayPlay = isOperator && !isScoped
  const { data: scenes = [], error, refetch } = useScenes(cluster, mayPlay)
  const { isCollapsed, selected } = usePanelStore()
  const change = useMutation({
    mutationFn: (request: () => Promise<void>) => request(),
    onSettled: () => refetch(),
  })
  if (!mayPlay || scenes.length === 0) {
    return null
  }

  const start = ({ id }: SceneView) => change.mutate(() => startScene(id), { onSuccess: () => select(id) })
  const open = (scene: SceneView) => {
    if (scene.progress) {
      change.reset()
      select(scene.id)
    } else {
      start(scene)
    }
  }
  const reset = ({ id }: SceneView) => change.mutate(() => resetScene(id).then(() => select(null)))
  const isSelectionLost = scenes.some(({ id, progress }) => id === selected && !progress)
  const shown = scenes.find(({ id, progress }) => id === selected && progress) ?? scenes.find(isUnfinished)
  const next = scenes.find(isUnfinished) ?? scenes.find(({ progress }) => !progress)
  const doneCount = scenes.filter(({ progress }) => progress?.state === 'done').length
  return (
    <Panel
      title="Try it"
      className={isCollapsed ? 'try-it try-it-collapsed' : 'try-it'}
      actions={
        <>
          <span className="try-it-hint">
            {doneCount === 0 ? 'Break something. It is simulated.' : `${doneCount} of ${scenes.length} done`}
          </span>
          <button
            type="button"
            className="btn btn-bare btn-icon"
            aria-label={isCollapsed ? 'Show scenes' : 'Hide scenes'}
            aria-expanded={!isCollapsed}
            onClick={() => usePanelStore.setState({ isCollapsed: !isCollapsed })}
          >
            {isCollapsed ? <ChevronDown size={16} /> : <ChevronUp size={16} />}
          </button>
        </>
      }
    >
      {!isCollapsed && (
        <>
          <div className="scene-tiles" aria-busy={change.isPending}>
            {scenes.map((scene) => (
              <SceneTile
                key={scene.id}
                scene={scene}
                isSelected={scene === shown}
                onClick={() => open(scene)}
              />
            ))}
          </div>
          <ErrorMessage error={change.error ?? error} />
          {isSelectionLost && !shown && (
            <p role="status">The demo was reset, as it is by each restart of Jarvis. Choose a scene.</p>
          )}
          {shown?.progress && (
            <SceneDetail key={shown.id} cluster={cluster} scene={shown} progress={shown.progress}>
              {shown.progress.state === 'done' && next && (
                <button
                  type="button"
                  className="btn btn-strong"
                  disabled={change.isPending}
                  onClick={() => open(next)}
                >
                  Next: {next.title}
                </button>
              )}
              {shown.progress.state === 'stopped' && (
                <button
                  type="button"
                  className="btn btn-strong"
                  disabled={change.isPending}
                  onClick={() => start(shown)}
                >
                  Play again
                </button>
              )}
              <button type="button" className="btn" disabled={change.isPending} onClick={() => reset(shown)}>
                Reset scene
              </button>
            </SceneDetail>
          )}
        </>
      )}
    </Panel>
  )
}
