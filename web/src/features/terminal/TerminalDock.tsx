import { Columns2, Plus, X } from 'lucide-react'
import { useEffect, useState } from 'react'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { closeTerminal, startTerminal } from './live.ts'
import {
  isConsole,
  openTerminal,
  splitTerminal,
  type TerminalTab,
  terminalDisplayName,
  terminalStateLabels,
  useTerminalStore,
} from './store.ts'
import { TerminalPane } from './TerminalPane.tsx'
import { TerminalToolbar } from './TerminalToolbar.tsx'
import { getTerminalView } from './terminalView.ts'
import './terminal-dock.css'

const stateIcons = {
  opening: { shape: 'spin', tone: 'info' },
  open: { shape: 'disc', tone: 'good' },
  away: { shape: 'triangle', tone: 'warn' },
  over: { shape: 'ring', tone: 'off' },
} as const

/** Shows the open terminals as tabs, with one or two visible. */
export default function TerminalDock() {
  const { all, shown, dock } = useTerminalStore()
  const [isSearchOpen, setSearchOpen] = useState(false)
  const active = all.find(({ key }) => key === shown[0])
  useEffect(() => {
    document.documentElement.dataset.dock = dock
    return () => {
      delete document.documentElement.dataset.dock
    }
  }, [dock])
  // Hidden terminals must also resume after a reload, because the server closes abandoned sessions.
  useEffect(() => {
    for (const { key, title, session } of useTerminalStore.getState().all) {
      if (session) {
        startTerminal(key, getTerminalView(key, title))
      }
    }
  }, [])
  if (!active || dock === 'hidden') {
    return null
  }
  const isMaximized = dock === 'whole'
  return (
    <section className="dock" aria-label="Terminal dock" data-size={dock}>
      <header className="dock-head">
        <ul className="dock-tabs" aria-label="Open terminals">
          {all.map((terminal) => (
            <DockTab
              key={terminal.key}
              terminal={terminal}
              name={terminalDisplayName(all, terminal)}
              isActive={terminal === active}
              isSplit={terminal.key === shown[1]}
            />
          ))}
        </ul>
        <button
          type="button"
          className="dock-button"
          title="New terminal"
          aria-label={`New terminal on ${active.title}`}
          onClick={() => openTerminal(active.cluster, active.target, active.title)}
        >
          <Plus size={14} />
        </button>
        <span className="grow" />
        <TerminalToolbar
          terminal={active}
          isSearchOpen={isSearchOpen}
          onToggleSearch={() => setSearchOpen(!isSearchOpen)}
        />
        <button
          type="button"
          className="btn btn-bare"
          onClick={() => useTerminalStore.setState({ dock: isMaximized ? 'half' : 'whole' })}
        >
          {isMaximized ? 'Restore size' : 'Maximize'}
        </button>
        <button
          type="button"
          className="btn btn-bare"
          onClick={() => useTerminalStore.setState({ dock: 'hidden' })}
        >
          Hide
        </button>
      </header>
      {isSearchOpen && <SearchBar key={active.key} terminal={active} onClose={() => setSearchOpen(false)} />}
      <div className="dock-panes">
        {shown.map((key) => {
          const terminal = all.find((tab) => tab.key === key)
          return terminal && <TerminalPane key={key} terminal={terminal} />
        })}
      </div>
    </section>
  )
}

interface DockTabProps {
  readonly terminal: TerminalTab
  readonly name: string
  readonly isActive: boolean
  readonly isSplit: boolean
}

function DockTab({ terminal, name, isActive, isSplit }: DockTabProps) {
  const splitLabel = isSplit ? `Remove ${name} from split view` : `Show ${name} in split view`
  return (
    <li className="dock-tab" data-visible={isActive || isSplit}>
      <button
        type="button"
        className="dock-name"
        aria-current={isActive}
        onClick={() => useTerminalStore.setState({ shown: [terminal.key] })}
      >
        <StatusIcon {...stateIcons[terminal.state]} label={terminalStateLabels[terminal.state]} />
        {name}
      </button>
      {!isActive && (
        <button
          type="button"
          className="dock-button"
          title={splitLabel}
          aria-label={splitLabel}
          onClick={() => splitTerminal(terminal.key)}
        >
          <Columns2 size={14} />
        </button>
      )}
      <button
        type="button"
        className="dock-button"
        title={
          isConsole(terminal)
            ? 'Close the console. Its programs keep running.'
            : 'Close the terminal and end its programs'
        }
        aria-label={`Close terminal ${name}`}
        onClick={() => closeTerminal(terminal.key)}
      >
        <X size={14} />
      </button>
    </li>
  )
}

function SearchBar({ terminal, onClose }: { readonly terminal: TerminalTab; readonly onClose: () => void }) {
  const [text, setText] = useState('')
  const [notFound, setNotFound] = useState(false)
  const find = (backward: boolean) =>
    setNotFound(text !== '' && !getTerminalView(terminal.key, terminal.title).find(text, backward))
  return (
    <search>
      <form
        className="dock-find"
        onSubmit={(event) => {
          event.preventDefault()
          find(true)
        }}
        onKeyDown={(event) => {
          if (event.key === 'Escape') {
            onClose()
          }
        }}
      >
        <input
          className="field"
          type="search"
          aria-label="Find in terminal"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <button type="submit" className="btn">
          Previous
        </button>
        <button type="button" className="btn" onClick={() => find(false)}>
          Next
        </button>
        <span role="status">{notFound ? 'No matches' : ''}</span>
      </form>
    </search>
  )
}
