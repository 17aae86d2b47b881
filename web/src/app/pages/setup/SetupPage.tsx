import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Suspense } from 'react'
import { ErrorBoundary } from '../../../components/status/ErrorBoundary.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { Loading } from '../../../components/status/Notice.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { Wordmark } from '../../../components/Wordmark.tsx'
import type { SetupState } from '../../../contract/rest.gen.ts'
import { useSessionStore } from '../../../features/auth/store.ts'
import { notificationsQuery } from '../../../features/notifications/api.ts'
import { useDocumentTitle } from '../../../hooks/useDocumentTitle.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { finishSetup, getSetupState } from './api.ts'
import { SetupComplete } from './SetupComplete.tsx'
import { steps } from './steps.ts'
import './setup.css'

const COMPLETE_ID = 'done'

const openStep = (index: number) => navigate(`/setup/${steps[index]?.id ?? COMPLETE_ID}`)

export default function SetupPage({ params }: PageProps) {
  useDocumentTitle('Setup')
  const user = useSessionStore((session) => session.user)
  const role = useSessionStore((session) => session.role)
  const query = useQuery({ queryKey: ['setup', user], queryFn: getSetupState })
  return (
    <main className="setup">
      <Wordmark />
      <div className="setup-sheet card">
        <QueryBoundary subject="the setup wizard" query={query} lines={6}>
          {(state) =>
            state.needsAdmin || role === 'admin' ? (
              <Wizard state={state} stepId={params.step} onChanged={() => void query.refetch()} />
            ) : (
              <AlreadySetUp signedIn={user !== null} />
            )
          }
        </QueryBoundary>
      </div>
    </main>
  )
}

const AlreadySetUp = ({ signedIn }: { signedIn: boolean }) => (
  <>
    <h1 className="setup-title">Already set up</h1>
    <p>
      {signedIn
        ? 'Only administrators can run the setup wizard.'
        : 'An account already exists. Sign in to continue.'}
    </p>
    <div className="inline">
      <Link className="btn" to="/">
        {signedIn ? 'Open dashboard' : 'Sign in'}
      </Link>
    </div>
  </>
)

/** Returns the index of the step to show; `steps.length` is the summary. */
function findStepIndex(state: SetupState, stepId: string | undefined): number {
  if (state.needsAdmin) {
    return 0
  }
  if (stepId === COMPLETE_ID) {
    return steps.length
  }
  const requested = steps.findIndex((step) => step.id === stepId)
  if (requested >= 0) {
    return requested
  }
  // Resume at the first unfinished required step, or else at the last required one.
  const required = state.steps.filter((step) => step.required)
  const resumeAt = required.find((step) => !step.done) ?? required.at(-1)
  return Math.max(
    0,
    steps.findIndex((step) => step.id === resumeAt?.id),
  )
}

interface WizardProps {
  readonly state: SetupState
  readonly stepId: string | undefined
  readonly onChanged: () => void
}

function Wizard({ state, stepId, onChanged }: WizardProps) {
  const skip = useMutation({ mutationFn: () => finishSetup(), onSuccess: () => navigate('/') })
  const index = findStepIndex(state, stepId)
  const step = steps[index]
  // The server's setup state does not include the notifications step.
  const notifications = useQuery({
    ...notificationsQuery,
    enabled: index > steps.findIndex(({ id }) => id === 'notifications'),
  })
  // A skipped step gets no check mark.
  const isDone = (id: string) =>
    id === 'notifications'
      ? Boolean(notifications.data?.channels.length)
      : state.steps.some((progress) => progress.id === id && progress.done)
  const goBack = () => openStep(index - 1)
  const goNext = () => {
    onChanged()
    openStep(index + 1)
  }
  return (
    <>
      <ol className="setup-steps" aria-label="Setup steps">
        {steps.map(({ id, title }, position) => (
          <li key={id} aria-current={position === index ? 'step' : undefined} data-done={isDone(id)}>
            {title}
          </li>
        ))}
      </ol>
      <h1 className="setup-title">{step?.title ?? 'Setup complete'}</h1>
      <ErrorBoundary key={step?.id ?? COMPLETE_ID} name="This step">
        <Suspense fallback={<Loading subject="the step" />}>
          {step && <step.view onDone={goNext} onBack={index > 0 ? goBack : null} />}
          {!step && <SetupComplete onBack={goBack} />}
        </Suspense>
      </ErrorBoundary>
      {!state.needsAdmin && step && (
        <p className="setup-skip">
          <button
            type="button"
            className="btn btn-bare"
            disabled={skip.isPending}
            onClick={() => (state.offered ? skip.mutate() : navigate('/'))}
          >
            {state.offered ? 'Skip setup' : 'Close wizard'}
          </button>
        </p>
      )}
      <ErrorMessage error={skip.error} />
    </>
  )
}
