import { getMonitorStatus, updateAutonomy } from '../../../incidents/api.ts'
import { useAnswer } from '../../../../hooks/useAnswer.ts'
import { useOrder } from '../../../../hooks/useOrder.ts'
import { ErrorMessage } from '../../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../components/QueryBoundary.tsx'
import type { StepProps } from '../../step.ts'
import { OptionButton } from '../../OptionButton.tsx'

const ways = [
  {
    level: 2,
    title: 'Ask me first',
    words: 'Jarvis says what went wrong and what would mend it. One click does it, and nothing without you.',
  },
  {
    level: 3,
    title: 'Mend it, then tell me',
    words:
      'Starts guests again that crashed, wakes nodes that lost their power, repeats backups that failed. What interrupts or deletes something still waits for you.',
  },
  {
    level: 1,
    title: 'Only tell me',
    words: 'Nothing is done or proposed.',
  },
]

/** How much is done without a person; the demo's own level stays as it is. */
export default function AutonomyStep({ onDone, onBack }: StepProps) {
  const asked = useAnswer('monitor status', getMonitorStatus)
  const setting = useOrder()
  const choose = (level: number, clusters: readonly string[]) =>
    setting.run(async () => {
      for (const cluster of clusters) {
        await updateAutonomy({ level, cluster })
      }
      asked.reload()
      onDone()
    })
  return (
    <QueryBoundary subject="the clusters" query={asked} lines={3}>
      {({ clusters }) => {
        const real = clusters.filter(({ demo }) => !demo).map(({ cluster }) => cluster)
        return (
          <div className="ways">
            <p>
              {real.length > 0
                ? 'When a guest crashes or a node goes off, what shall Jarvis do? It can be changed at any time, also for single guests.'
                : 'In the simulated home lab Jarvis mends by itself what it can. For a real cluster it asks first, until you say otherwise.'}
            </p>
            {clusters.some(({ mayAct }) => mayAct === false) && (
              <p className="dim">With a monitor-only API token, Jarvis only sends alerts at any level.</p>
            )}
            {real.length > 0 &&
              ways.map(({ level, title, words }) => (
                <OptionButton key={level} title={title} words={words} onChoose={() => void choose(level, real)} />
              ))}
            <ErrorMessage error={setting.refusal} />
            <div className="form-buttons">
              {onBack && (
                <button type="button" className="btn btn-bare" onClick={onBack}>
                  Back
                </button>
              )}
              <button type="button" className="btn" onClick={onDone}>
                {real.length > 0 ? 'Keep it so' : 'Go on'}
              </button>
            </div>
          </div>
        )
      }}
    </QueryBoundary>
  )
}
