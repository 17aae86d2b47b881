import type { ProposedCall } from '../../contract/rest.gen.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'

interface Props {
  readonly cluster: string
  readonly offer: ProposedCall
  /** Replaces the server's description where the row already names the target. */
  readonly label?: string | undefined
}

/** Runs a proposed call through the safety gate as the signed-in user. */
export function ProposedFixButton({ cluster, offer, label }: Props) {
  const request = {
    title: offer.inWords,
    tool: offer.tool,
    args: { ...JSON.parse(offer.arguments), cluster },
  }
  return (
    <ActionButton cluster={cluster} request={request}>
      {label ?? offer.inWords}
    </ActionButton>
  )
}
