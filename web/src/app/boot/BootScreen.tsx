import { type ReactNode, useDeferredValue, useEffect, useRef, useState } from 'react'
import { StatusIcon, type StatusShape, type StatusTone } from '../../components/status/StatusIcon.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import { formatMilliseconds } from '../../lib/format.ts'
import { finishBoot, runBootChecks, shouldRunBootChecks } from './bootChecks.ts'
import { type BootCheck, useBootStore } from './bootStore.ts'
import './boot-screen.css'

const STATE_ICONS: Readonly<Record<BootCheck['state'], readonly [StatusShape, StatusTone, string]>> = {
  running: ['spin', 'info', 'Running'],
  good: ['disc', 'good', 'Passed'],
  warn: ['triangle', 'warn', 'Warning'],
  bad: ['cross', 'bad', 'Failed'],
}

/** Shows the startup checks once per tab. Continues automatically once all of them pass. */
export function BootScreen({ children }: { readonly children: ReactNode }) {
  const [shouldRun] = useState(shouldRunBootChecks)
  // Deferred, so that the checks stay visible while the shell renders.
  const finished = useDeferredValue(useBootStore((state) => state.finished))
  return shouldRun && !finished ? <BootCheckList /> : children
}

function BootCheckList() {
  const checks = useBootStore((state) => state.checks)
  const continueButton = useRef<HTMLButtonElement>(null)
  const hasProblem = checks.some(({ state }) => state === 'bad' || state === 'warn')
  useEffect(() => {
    const controller = new AbortController()
    void runBootChecks(controller.signal)
    return () => controller.abort()
  }, [])
  useEffect(() => {
    // While a check fails, only the button skips it, so that the user reads the result.
    if (hasProblem) {
      return
    }
    const controller = new AbortController()
    // Modifier keys and Tab do not skip the checks.
    const skip = (event: KeyboardEvent) => {
      if (!['Tab', 'Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) {
        finishBoot()
      }
    }
    document.addEventListener('keydown', skip, { signal: controller.signal })
    return () => controller.abort()
  }, [hasProblem])
  useEffect(() => {
    if (hasProblem) {
      continueButton.current?.focus()
    }
  }, [hasProblem])
  return (
    <main className="boot" onPointerDown={hasProblem ? undefined : finishBoot}>
      <h1 className="sr-only">Starting</h1>
      <Wordmark large />
      <ul className="boot-checks" aria-label="Checks" aria-live="polite">
        {checks.map(({ id, name, state, message, durationMs }) => {
          const [shape, tone, label] = STATE_ICONS[state]
          return (
            <li key={id} data-state={state}>
              <StatusIcon shape={shape} tone={tone} label={label} />
              <span>{name}</span>
              <span className="boot-message">{message}</span>
              <span className="boot-duration mono">
                {durationMs === null ? '' : formatMilliseconds(durationMs)}
              </span>
            </li>
          )
        })}
      </ul>
      <button
        ref={continueButton}
        type="button"
        className={hasProblem ? 'btn btn-strong' : 'btn btn-bare'}
        onClick={finishBoot}
      >
        {hasProblem ? 'Continue anyway' : 'Skip'}
      </button>
    </main>
  )
}
