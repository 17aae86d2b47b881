import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { MemoryEntry } from '../../contract/rest.gen.ts'
import { formatPercent, formatShortDate } from '../../lib/format.ts'
import { acceptMemory, deleteMemory, updateMemory } from './api.ts'
import { memoryTierLabels } from './memoryTiers.ts'

const describeOrigin = ({ source, confidence, at, expiresAt }: MemoryEntry) =>
  [
    source,
    confidence < 1 ? `${formatPercent(confidence)} confidence` : '',
    formatShortDate(at),
    expiresAt === null ? '' : `until ${formatShortDate(expiresAt)}`,
  ]
    .filter(Boolean)
    .join(' · ')

interface Props {
  readonly memory: MemoryEntry
  readonly onChanged: () => void
  readonly onDeleted: (memory: MemoryEntry) => void
}

export function MemoryRow({ memory, onChanged, onDeleted }: Props) {
  const [draft, setDraft] = useState<string | null>(null)
  const update = useMutation({
    mutationFn: () => updateMemory(memory.id, draft ?? ''),
    onSuccess: () => {
      setDraft(null)
      onChanged()
    },
  })
  const accept = useMutation({ mutationFn: () => acceptMemory(memory.id), onSuccess: onChanged })
  const remove = useMutation({
    mutationFn: () => deleteMemory(memory.id),
    onSuccess: () => onDeleted(memory),
  })
  const busy = update.isPending || accept.isPending || remove.isPending
  const close = () => {
    update.reset()
    setDraft(null)
  }
  const name = <span className="sr-only"> “{memory.text}”</span>
  return (
    <li>
      {draft === null ? (
        <div className="row-main">
          <p className="memory-text">{memory.text}</p>
          <span className="tag">{memoryTierLabels[memory.tier].one}</span>
          {memory.proposed && <span className="tag tag-strong">Proposed</span>}
          {memory.tainted && (
            <span className="tag" title="Saved after the assistant read untrusted text.">
              <StatusIcon shape="triangle" tone="warn" /> Untrusted
            </span>
          )}
          <span className="memory-details">{describeOrigin(memory)}</span>
        </div>
      ) : (
        <form
          className="memory-edit"
          onSubmit={(event) => {
            event.preventDefault()
            update.mutate()
          }}
        >
          <textarea
            className="field"
            ref={(field) => {
              if (document.activeElement?.tagName !== 'TEXTAREA') {
                field?.focus()
              }
            }}
            aria-label="Memory text"
            required
            maxLength={memory.tier === 'conversation' ? 2000 : 500}
            value={draft}
            onChange={(event) => setDraft(event.target.value)}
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
      {draft === null && (
        <div className="row-buttons">
          {memory.proposed && (
            <button type="button" className="btn btn-strong" disabled={busy} onClick={() => accept.mutate()}>
              Accept{name}
            </button>
          )}
          <button type="button" className="btn" disabled={busy} onClick={() => setDraft(memory.text)}>
            Edit{name}
          </button>
          <button type="button" className="btn btn-danger" disabled={busy} onClick={() => remove.mutate()}>
            {memory.proposed ? 'Dismiss' : 'Delete'}
            {name}
          </button>
        </div>
      )}
      <ErrorMessage error={update.error ?? accept.error ?? remove.error} />
    </li>
  )
}
