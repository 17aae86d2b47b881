import { Info, OctagonAlert, TriangleAlert } from 'lucide-react'
import type { ShownWarning } from '../../contract/rest.gen.ts'
import './plan.css'

const appearances = {
  dataLoss: { Icon: OctagonAlert, label: 'Data loss' },
  warning: { Icon: TriangleAlert, label: 'Warning' },
  note: { Icon: Info, label: 'Note' },
} as const

/** The icon and the background mark the severity, because text cannot imitate them. */
export function PlanWarning({ text, severity }: Pick<ShownWarning, 'text' | 'severity'>) {
  const { Icon, label } = appearances[severity]
  return (
    <p className="plan-warning" data-severity={severity}>
      <Icon size={15} role="img" aria-label={label} />
      <span className="plan-text">{text}</span>
    </p>
  )
}

export const PlanWarnings = ({ warnings }: { readonly warnings: readonly ShownWarning[] }) =>
  warnings.map(({ text, severity }) => <PlanWarning key={text} text={text} severity={severity} />)
