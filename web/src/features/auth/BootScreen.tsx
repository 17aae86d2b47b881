import { type ReactNode, useDeferredValue, useEffect, useRef, useState } from 'react'
import { runBootChecks, shouldRunBootChecks, finishBoot } from './bootChecks.ts'
import { formatMilliseconds } from '../../lib/format.ts'
import { type BootCheck, useBootStore } from './bootStore.ts'
import { StatusIcon, type StatusShape, type StatusTone } from '../../components/StatusIcon.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import './boot-screen.css'

const looks: Readonly<Record<BootCheck['state'], readonly [StatusShape, StatusTone, string]>> = {
  running: ['spin', 'info', 'under way'],
  good: ['disc', 'good', 'good'],
  warn: ['triangle', 'warn', 'in trouble'],
  bad: ['cross', 'bad', 'failed'],
}

/** Shows what is being looked at before the screen, once a session; the screen comes by itself when all is well. */
export function BootScreen({ children }: { readonly children: ReactNode }) {
  const [due] = useState(shouldRunBootChecks)
  // What comes after is much: it is built bit by bit, while the checks still stand.
  const over = useDeferredValue(useBootStore((state) => state.finished))
  return due && !over ? <Booting /> : children
}

function Booting() {
  const checks = useBootStore((state) => state.checks)
  const way = useRef<HTMLButtonElement>(null)
  const trouble = checks.some(({ state }) => state === 'bad' || state === 'warn')
  useEffect(() => {
    const ended = new AbortController()
    void runBootChecks(ended.signal)
    return () => ended.abort()
  }, [])
  useEffect(() => {
    // What is wrong has to be read: then the button alone leads on.
    if (trouble) {
      return
    }
    const ended = new AbortController()
    // A key that only holds or moves says nothing.
    const skip = (event: KeyboardEvent) => {
      if (!['Tab', 'Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) {
        finishBoot()
      }
    }
    document.addEventListener('keydown', skip, { signal: ended.signal })
    return () => ended.abort()
  }, [trouble])
  useEffect(() => {
    if (trouble) {
      way.current?.focus()
    }
  }, [trouble])
  return (
    <main className="boot" onPointerDown={trouble ? undefined : finishBoot}>
      <h1 className="sr-only">Starting</h1>
      <Wordmark large />
      <ul className="boot-checks" aria-label="Checks" aria-live="polite">
        {checks.map(({ id, name, state, message: words, durationMs: took }) => {
          const [shape, tone, word] = looks[state]
          return (
            <li key={id} data-state={state}>
              <StatusIcon shape={shape} tone={tone} label={word} />
              <span className="boot-name">{name}</span>
              <span className="boot-words">{words}</span>
              <span className="boot-took mono">{took === null ? '' : formatMilliseconds(took)}</span>
            </li>
          )
        })}
      </ul>
      <button
        ref={way}
        type="button"
        className={trouble ? 'btn btn-strong' : 'btn btn-bare'}
        onClick={finishBoot}
      >
        {trouble ? 'Continue anyway' : 'Skip'}
      </button>
    </main>
  )
}
