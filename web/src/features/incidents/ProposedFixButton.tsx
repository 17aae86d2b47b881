import type { ProposedCall } from '../../contract/rest.gen.ts'
import { runTool } from '../actions/runTool.ts'

interface Props {
  readonly cluster: string
  readonly offer: ProposedCall
}

/** A call that would help, made in the name of whoever presses it; what needs consent asks for it. */
export const ProposedFixButton = ({ cluster, offer: { inWords, tool, arguments: args } }: Props) => (
  <button
    type="button"
    className="btn"
    onClick={() => void runTool({ title: inWords, tool, args: { ...JSON.parse(args), cluster } })}
  >
    {inWords}
  </button>
)
