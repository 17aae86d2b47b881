import { type KeyboardEvent, useDeferredValue, useMemo, useRef, useState } from 'react'
import { Dialog } from '../../components/overlays/Dialog.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import { useSessionStore } from '../../features/auth/store.ts'
import { useClusterStore } from '../../features/clusters/store.ts'
import { compareText } from '../../lib/compareText.ts'
import { capitalize } from '../../lib/format.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { closeOverlay, useOverlayStore } from '../overlayStore.ts'
import { getScope } from '../routing/scope.ts'
import { createPaletteSearch } from './entries.ts'
import type { PaletteEntry } from './paletteEntry.ts'
import { type IndexSearch, useIndexEntries } from './useIndexEntries.ts'
import { usePaletteApps } from './usePaletteApps.ts'
import './command-palette.css'

const MAX_RESULTS = 30
const PAGE_SIZE = 8

const KEY_MOVES: Readonly<Record<string, (index: number, lastIndex: number) => number>> = {
  ArrowDown: (index, lastIndex) => (index >= lastIndex ? 0 : index + 1),
  ArrowUp: (index, lastIndex) => (index <= 0 ? lastIndex : index - 1),
  PageDown: (index, lastIndex) => Math.min(lastIndex, index + PAGE_SIZE),
  PageUp: (index) => Math.max(0, index - PAGE_SIZE),
}

/** The selected cluster comes first, so that it wins among equal matches. */
function getClusters() {
  const scope = getScope()
  return Object.values(useClusterStore.getState().clusters).sort(
    (a, b) => Number(b.key === scope) - Number(a.key === scope) || compareText(a.key, b.key),
  )
}

function runEntry({ action }: PaletteEntry): void {
  closeOverlay()
  if (typeof action === 'string') {
    navigate(action)
  } else {
    action()
  }
}

function getFooterText(query: string | null, resultCount: number, status: IndexSearch['status']): string {
  if (query === null) {
    return ''
  }
  if (status === 'failed') {
    return 'Cannot search tools, settings and the manual. Check the connection to the server.'
  }
  if (resultCount === 0) {
    return status === 'searching' ? 'Searching…' : 'No results'
  }
  if (resultCount === MAX_RESULTS && query !== '') {
    return `Showing the best ${MAX_RESULTS} results. Keep typing to narrow them.`
  }
  return '↑ ↓ to select · Enter to open · Esc to close'
}

export default function CommandPalette() {
  const [clusters] = useState(getClusters)
  const apps = usePaletteApps()
  const search = useMemo(
    () => createPaletteSearch(clusters, useSessionStore.getState().role, apps),
    [clusters, apps],
  )
  const [query, setQuery] = useState(() => useOverlayStore.getState().typed)
  // The input renders before the results, which take longer with thousands of guests.
  const deferredQuery = useDeferredValue<string | null>(query, null)
  const localResults = useMemo(
    () => (deferredQuery === null ? [] : search(deferredQuery, MAX_RESULTS)),
    [search, deferredQuery],
  )
  const indexSearch = useIndexEntries(deferredQuery ?? '', clusters, localResults)
  // The server's results are appended, so that the selection does not move when they arrive.
  const results = [...localResults, ...indexSearch.entries].slice(0, MAX_RESULTS)
  const [selectedIndex, setSelectedIndex] = useState(0)
  const list = useRef<HTMLDivElement>(null)
  const activeIndex = Math.min(selectedIndex, results.length - 1)

  function select(index: number) {
    setSelectedIndex(index)
    list.current?.children[index]?.scrollIntoView({ block: 'nearest' })
  }

  function handleKeyDown(event: KeyboardEvent) {
    const move = KEY_MOVES[event.key]
    if (move && results.length > 0) {
      event.preventDefault()
      select(move(activeIndex, results.length - 1))
    } else if (event.key === 'Enter') {
      // Otherwise the same key press would submit the dialog that the entry opens.
      event.preventDefault()
      // The visible results can lag behind the input.
      const entry = deferredQuery === query ? results[activeIndex] : search(query, 1)[0]
      if (entry) {
        runEntry(entry)
      }
    }
  }

  return (
    <Dialog label="Command palette" className="palette" light onClose={closeOverlay}>
      <input
        className="palette-input"
        autoFocus
        role="combobox"
        aria-label="Search"
        aria-expanded="true"
        aria-controls="palette-list"
        aria-autocomplete="list"
        aria-activedescendant={results.length > 0 ? `palette-${activeIndex}` : undefined}
        placeholder="Search guests, commands, settings, manual"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        maxLength={100}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value)
          select(0)
        }}
        onKeyDown={handleKeyDown}
      />
      <div ref={list} className="palette-list" id="palette-list" role="listbox" aria-label="Results">
        {results.map((entry, index) => (
          <ResultRow key={entry.id} entry={entry} index={index} active={index === activeIndex} />
        ))}
      </div>
      <p className="palette-footer" role="status">
        {getFooterText(deferredQuery, results.length, indexSearch.status)}
      </p>
    </Dialog>
  )
}

interface ResultRowProps {
  readonly entry: PaletteEntry
  readonly index: number
  readonly active: boolean
}

const ResultRow = ({ entry, index, active }: ResultRowProps) => (
  // biome-ignore lint/a11y/useKeyWithClickEvents: the focus stays in the input, which handles the keys
  <div
    id={`palette-${index}`}
    className="palette-row"
    role="option"
    tabIndex={-1}
    aria-selected={active}
    onClick={() => runEntry(entry)}
  >
    {entry.status === null || entry.status === 'template' ? (
      <StatusIcon shape="ring" tone="off" />
    ) : (
      <StatusIcon {...statusAppearance(entry.status)} label={entry.status} />
    )}
    <span className="palette-title truncate">{entry.title}</span>
    <span className="palette-detail truncate">{entry.detail}</span>
    <span className="palette-kind">{capitalize(entry.kind)}</span>
  </div>
)
