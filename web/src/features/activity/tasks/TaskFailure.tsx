import type { TaskExplanation } from '../../../contract/rest.gen.ts'
import { Advice } from '../../actions/fixes/Advice.tsx'
import { FixCommands } from '../../actions/fixes/FixCommands.tsx'
import { OfferButton } from '../../actions/fixes/OfferButton.tsx'

interface Props {
  readonly cluster: string
  readonly node: string | undefined
  readonly explanation: TaskExplanation
}

/** The cause of a failed task and its fix. An unknown error has only its first unusual line. */
export function TaskFailure({ cluster, node, explanation: { cause, nextStep, line, fix, command } }: Props) {
  const fact = (label: string, text: string | null) =>
    text !== null && (
      <>
        <dt>{label}</dt>
        <dd>
          <Advice cluster={cluster} target={node && `node/${node}`} text={text} />
        </dd>
      </>
    )
  return (
    <>
      <dl className="task-failure">
        {fact('Cause', cause)}
        {fact('Next step', nextStep)}
        <dt>{cause === null ? 'First unusual line' : 'Log line'}</dt>
        <dd>
          <code>{line}</code>
        </dd>
      </dl>
      {fix && (
        <div className="inline">
          <OfferButton cluster={cluster} offer={fix} />
        </div>
      )}
      {command && <FixCommands commands={[command]} />}
    </>
  )
}
