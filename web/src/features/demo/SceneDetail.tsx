import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useEffect } from 'react'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { type StageState, Stages } from '../../components/status/Stages.tsx'
import type { SceneCall, SceneProgress, SceneView } from '../../contract/rest.gen.ts'
import { runTool } from '../actions/runs/runTool.ts'
import { powerOverviewQuery } from '../power/api.ts'
import { ReviewFixButton } from '../problems/FixButtons.tsx'
import { setDemoPowerCut } from '../ups/api.ts'

function getStageState({ state, stage, skipped }: SceneProgress, index: number): StageState {
  if (index < stage) {
    return skipped.includes(index) ? 'skipped' : 'done'
  }
  if (index > stage) {
    return 'waiting'
  }
  return state === 'stopped' ? 'failed' : 'running'
}

function StepButton({ label, run }: { readonly label: string; readonly run: () => Promise<void> }) {
  const step = useMutation({ mutationFn: run })
  return (
    <>
      <button
        type="button"
        className="btn btn-strong"
        disabled={step.isPending}
        onClick={() => step.mutate()}
      >
        {label}
      </button>
      <ErrorMessage error={step.error} />
    </>
  )
}

const runCall = (cluster: string, { call }: SceneCall) =>
  runTool({ title: call.description, tool: call.tool, args: { ...JSON.parse(call.arguments), cluster } })

interface Props {
  readonly cluster: string
  readonly scene: SceneView
  readonly progress: SceneProgress
  /** Further buttons, after the scene's own next step. */
  readonly children: ReactNode
}

/** The stages of a scene, what is happening now, and the visitor's next step. */
export function SceneDetail({ cluster, scene, progress, children }: Props) {
  const { message, call, incidentToReview, canRestorePower, link } = progress
  const client = useQueryClient()
  // The power banner polls less often than a scene, and would lag behind it.
  const powerMessage = scene.id === 'power' ? message : null
  useEffect(() => {
    if (powerMessage !== null) {
      void client.invalidateQueries({ queryKey: powerOverviewQuery(cluster).queryKey, exact: true })
    }
  }, [client, cluster, powerMessage])
  const stages = scene.stages.map((title, index) => ({ title, state: getStageState(progress, index) }))
  return (
    <div className="scene-detail">
      <Stages label={`Stages of “${scene.title}”`} stages={stages} />
      <div className="scene-status">
        <p role="status">
          {message}{' '}
          {link && (
            <Link className="scene-link" to={link.path}>
              {link.label}
            </Link>
          )}
        </p>
        <div className="scene-actions">
          {call && <StepButton label={call.label} run={() => runCall(cluster, call)} />}
          {incidentToReview && <ReviewFixButton incidentId={incidentToReview} />}
          {canRestorePower && <StepButton label="Restore power" run={() => setDemoPowerCut(false)} />}
          {children}
        </div>
      </div>
    </div>
  )
}
