import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import type { WakeAdvice } from '../../contract/rest.gen.ts'
import './power.css'

export function WakePanel({ advice }: { readonly advice: WakeAdvice }) {
  return (
    <Panel title="Start after a power cut" link={{ label: 'Manual', to: '/manual/guide--power' }}>
      <p>{advice.summary}</p>
      <Details title="Required settings">
        <ol className="power-list" aria-label="Required settings">
          {advice.requirements.map((requirement) => (
            <li key={requirement}>{requirement}</li>
          ))}
        </ol>
      </Details>
    </Panel>
  )
}
