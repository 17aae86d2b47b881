import { Panel } from '../../components/layout/Panel.tsx'
import type { WakeAdvice } from '../../contract/rest.gen.ts'
import './power.css'

export function WakePanel({ advice }: { readonly advice: WakeAdvice }) {
  return (
    <Panel title="Who wakes the first node" link={{ label: 'Manual', to: '/manual/guide--power' }}>
      <div className="stack">
        <p>{advice.summary}</p>
        <ol className="power-list" aria-label="Required settings">
          {advice.requirements.map((requirement) => (
            <li key={requirement}>{requirement}</li>
          ))}
        </ol>
      </div>
    </Panel>
  )
}
