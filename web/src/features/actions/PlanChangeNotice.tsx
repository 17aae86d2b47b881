import { RefreshCw } from 'lucide-react'
import type { ApprovalView } from '../../contract/rest.gen.ts'
import './plan.css'

/** Says why the plan on screen has replaced the one that the user confirmed. */
export const PlanChangeNotice = ({ text }: { readonly text: string }) => (
  <div className="plan-requirement">
    <RefreshCw size={15} />
    <p role="alert" className="plan-text">
      {text}
    </p>
  </div>
)

/** The notice of a pending request whose plan the gate has replaced. */
export const RenewalNotice = ({ approval: { state, plan } }: { readonly approval: ApprovalView }) =>
  state === 'requested' &&
  plan.whatChanged && (
    <PlanChangeNotice text={`The plan has changed, so nothing has run. ${plan.whatChanged.join(' ')}`} />
  )
