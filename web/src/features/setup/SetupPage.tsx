import { Suspense } from 'react'
import { finishSetup, getSetupState } from './api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { SetupState } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { navigate } from '../../lib/navigation.ts'
import { useSessionStore } from '../auth/store.ts'
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx'
import { Loading, Notice } from '../../components/Notice.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import { SetupComplete } from './SetupComplete.tsx'
import { steps } from './steps.ts'
import './setup.css'

const END = 'done'
const go = (step: string) => navigate(`/setup/${step}`)

export default function SetupPage({ params }: PageProps) {
  useDocumentTitle('Set-up')
  const user = useSessionStore((session) => session.user)
  const role = useSessionStore((session) => session.role)
  const asked = useAnswer(`setup ${user ?? ''}`, getSetupState)
  return (
    <main className="setup">
      <Wordmark />
      <section className="setup-sheet panel">
        {!asked.value && !asked.refusal && <Loading subject="the set-up" lines={6} />}
        {!asked.value && asked.refusal && (
          <Notice title="The set-up cannot be read" tone="bad">
            <p>{asked.refusal.words}</p>
            <button type="button" className="btn" onClick={asked.reload}>
              Try again
            </button>
          </Notice>
        )}
        {asked.value && (asked.value.needsAdmin || role === 'admin') && (
          <Steps state={asked.value} wanted={params.step} onChanged={asked.reload} />
        )}
        {asked.value && !asked.value.needsAdmin && role !== 'admin' && <Closed signedIn={user !== null} />}
      </section>
    </main>
  )
}

const Closed = ({ signedIn }: { signedIn: boolean }) => (
  <Notice title="Already set up">
    <p>
      {signedIn
        ? 'Only an administrator can go through it again.'
        : 'There is an account already. Sign in; an administrator finds the rest there.'}
    </p>
    <a className="btn" href="/">
      {signedIn ? 'To the screen' : 'To the sign-in'}
    </a>
  </Notice>
)

interface StepsProps {
  readonly state: SetupState
  readonly wanted: string | undefined
  readonly onChanged: () => void
}

function Steps({ state, wanted, onChanged }: StepsProps) {
  const skipping = useOrder()
  const isDone = (id: string) =>
    !state.needsAdmin && (state.steps.find((step) => step.id === id)?.done ?? true)
  const isNeeded = (id: string) => state.steps.find((step) => step.id === id)?.required ?? false
  const first = steps.findIndex((step) => isNeeded(step.id) && !isDone(step.id))
  // What is all done and still offered ends at the last choice that is needed, such as keeping the demo.
  const resumed =
    first < 0
      ? Math.max(
          0,
          steps.findLastIndex((step) => isNeeded(step.id)),
        )
      : first
  const named = wanted === END ? steps.length : steps.findIndex((step) => step.id === wanted)
  // Nothing can be done before there is an account.
  const at = state.needsAdmin ? 0 : named < 0 ? resumed : named
  const step = steps[at]
  const back = at > 0 ? () => go(steps[at - 1]?.id ?? '') : null
  const skip = () =>
    skipping.run(async () => {
      await finishSetup()
      navigate('/')
    })
  return (
    <>
      <ol className="setup-steps" aria-label="Set-up">
        {steps.map((each, i) => (
          <li
            key={each.id}
            aria-current={i === at ? 'step' : undefined}
            data-done={i < at || isDone(each.id)}
          >
            {each.title}
          </li>
        ))}
      </ol>
      <h1 className="setup-title">{step?.title ?? 'All set'}</h1>
      <ErrorBoundary key={step?.id ?? END} name="This step">
        <Suspense fallback={<Loading subject="the step" />}>
          {step ? (
            <step.view
              onDone={() => {
                onChanged()
                go(steps[at + 1]?.id ?? END)
              }}
              onBack={back}
            />
          ) : (
            <SetupComplete onBack={() => go(steps.at(-1)?.id ?? '')} />
          )}
        </Suspense>
      </ErrorBoundary>
      {!state.needsAdmin && state.offered && step && (
        <p className="setup-skip">
          <button type="button" className="btn btn-bare" disabled={skipping.busy} onClick={() => void skip()}>
            Skip the set-up
          </button>
        </p>
      )}
      <ErrorMessage error={skipping.refusal} />
    </>
  )
}
