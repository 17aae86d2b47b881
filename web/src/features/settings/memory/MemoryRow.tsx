import { useState } from 'react'
import { acceptMemory, updateMemory, deleteMemory } from './api.ts'
import type { MemoryEntry } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatDate, formatPercent } from '../../../lib/format.ts'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { memoryTierLabels } from './memoryTiers.ts'

const aboutOf = ({ source, confidence, at, expiresAt }: MemoryEntry) =>
  [
    source,
    confidence < 1 ? `${formatPercent(confidence)} sure` : '',
    formatDate(at),
    expiresAt === null ? '' : `until ${formatDate(expiresAt)}`,
  ]
    .filter(Boolean)
    .join(' · ')

interface Props {
  readonly of: MemoryEntry
  readonly onChanged: () => void
  readonly onForgotten: (memory: MemoryEntry) => void
}

/** A memory with where it comes from, and what can be done with it. */
export function MemoryRow({ of, onChanged, onForgotten }: Props) {
  const [words, setWords] = useState<string | null>(null)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setWords(null)
  }
  const save = () =>
    run(async () => void (await updateMemory(of.id, words ?? ''))).then((done) => {
      if (!done) {
        return
      }
      close()
      onChanged()
    })
  const name = <span className="sr-only"> “{of.text}”</span>
  return (
    <li>
      {words === null ? (
        <div className="row-main">
          <p className="memory-text">{of.text}</p>
          <span className="tag">{memoryTierLabels[of.tier].one}</span>
          {of.proposed && <span className="tag tag-strong">proposed</span>}
          {of.tainted && (
            <span className="tag" title="It was written after something from outside had been read.">
              <StatusIcon shape="triangle" tone="warn" /> from outside
            </span>
          )}
          <span className="memory-about">{aboutOf(of)}</span>
        </div>
      ) : (
        <form
          className="memory-edit"
          onSubmit={(event) => {
            event.preventDefault()
            void save()
          }}
        >
          <textarea
            className="field"
            ref={(field) => {
              if (document.activeElement?.tagName !== 'TEXTAREA') {
                field?.focus()
              }
            }}
            aria-label="What is remembered"
            required
            maxLength={of.tier === 'conversation' ? 2000 : 500}
            value={words}
            onChange={(event) => setWords(event.target.value)}
            onKeyDown={(event) => event.key === 'Escape' && close()}
          />
          <div className="row-buttons">
            <button type="submit" className="btn btn-strong" disabled={busy}>
              Save
            </button>
            <button type="button" className="btn" onClick={close}>
              Cancel
            </button>
          </div>
        </form>
      )}
      {words === null && (
        <div className="row-buttons">
          {of.proposed && (
            <button
              type="button"
              className="btn btn-strong"
              disabled={busy}
              onClick={() => void run(() => acceptMemory(of.id)).then((done) => done && onChanged())}
            >
              Accept{name}
            </button>
          )}
          <button type="button" className="btn" disabled={busy} onClick={() => setWords(of.text)}>
            Edit{name}
          </button>
          <button
            type="button"
            className="btn btn-danger"
            disabled={busy}
            onClick={() => void run(() => deleteMemory(of.id)).then((done) => done && onForgotten(of))}
          >
            {of.proposed ? 'Dismiss' : 'Forget'}
            {name}
          </button>
        </div>
      )}
      <ErrorMessage error={refusal} />
    </li>
  )
}
