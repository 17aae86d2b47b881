import { Check, Minus, X } from 'lucide-react'
import type { ReactNode } from 'react'
import './stages.css'

/** `planned` is a stage of a plan that is not running. */
export type StageState = 'planned' | 'waiting' | 'running' | 'done' | 'failed' | 'skipped'

export interface Stage {
  readonly title: string
  readonly state: StageState
  readonly note?: ReactNode
}

const ICONS: Partial<Record<StageState, ReactNode>> = {
  done: <Check size={12} strokeWidth={3} />,
  failed: <X size={12} strokeWidth={3} />,
  skipped: <Minus size={12} strokeWidth={3} />,
}

/** A timeline of stages. It runs down the page on a phone. */
export function Stages({ label, stages }: { readonly label: string; readonly stages: readonly Stage[] }) {
  return (
    <ol className="stages" aria-label={label}>
      {stages.map(({ title, state, note }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: stages keep their order, and two can have the same title
        <li key={index} data-state={state} aria-current={state === 'running' ? 'step' : undefined}>
          <span className="stage-marker" aria-hidden="true">
            {ICONS[state] ?? index + 1}
          </span>
          <span className="stage-title">
            {title}
            {state !== 'planned' && <span className="sr-only"> ({state})</span>}
          </span>{' '}
          {note && <div className="stage-note">{note}</div>}
        </li>
      ))}
    </ol>
  )
}
