import { Fragment } from 'react'
import type { TaskExplanation } from '../../../contract/rest.gen.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'

interface Props {
  readonly cluster: string
  readonly explanation: TaskExplanation
}

/** The cause of a failed task and its fix. An unknown error has only its first unusual line. */
export function TaskFailure({ cluster, explanation: { cause, nextStep, line, fix } }: Props) {
  return (
    <>
      <dl className="task-failure">
        {cause !== null && <Fact label="Cause" text={cause} />}
        {nextStep !== null && <Fact label="Next step" text={nextStep} />}
        <dt>{cause === null ? 'First unusual line' : 'Log line'}</dt>
        <dd>
          <code>{line}</code>
        </dd>
      </dl>
      {fix && (
        <div className="inline">
          <ActionButton
            cluster={cluster}
            request={{ title: fix.inWords, tool: fix.tool, args: { ...JSON.parse(fix.arguments), cluster } }}
          >
            {fix.inWords}
          </ActionButton>
        </div>
      )}
    </>
  )
}

/** Shows text between backticks as code. */
function Fact({ label, text }: { readonly label: string; readonly text: string }) {
  return (
    <>
      <dt>{label}</dt>
      <dd>
        {[...text.matchAll(/`([^`]+)`|`?[^`]+/g)].map(({ 0: part, 1: code, index }) => (
          <Fragment key={index}>{code ? <code>{code}</code> : part}</Fragment>
        ))}
      </dd>
    </>
  )
}
