import { useEffect, useState } from 'react'
import { closeTerminal, startTerminal } from './live.ts'
import {
  isConsole,
  terminalDisplayName,
  openTerminal,
  splitTerminal,
  type TerminalTab,
  useTerminalStore,
} from './store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { TerminalPane } from './TerminalPane.tsx'
import { getTerminalView } from './terminalView.ts'
import { TerminalToolbar } from './TerminalToolbar.tsx'
import './terminal-dock.css'

const marks = {
  opening: { shape: 'spin', tone: 'info' },
  open: { shape: 'disc', tone: 'good' },
  away: { shape: 'triangle', tone: 'warn' },
  over: { shape: 'ring', tone: 'off' },
} as const

const words = { opening: 'opening', open: 'open', away: 'connection lost', over: 'ended' } as const

/** The terminals of this page, in tabs, one or two at a time in sight. */
export default function TerminalDock() {
  const { all, shown, dock } = useTerminalStore()
  const [finding, setFinding] = useState(false)
  const first = all.find(({ key }) => key === shown[0])
  const chosen = first?.key
  useEffect(() => {
    document.documentElement.dataset.dock = dock
    return () => {
      delete document.documentElement.dataset.dock
    }
  }, [dock])
  // After a reload those out of sight are taken up, too: the server closes what no page comes back for.
  useEffect(() => {
    for (const { key, title, session } of useTerminalStore.getState().all) {
      if (session) {
        startTerminal(key, getTerminalView(key, title))
      }
    }
  }, [])
  if (!first || dock === 'hidden') {
    return null
  }
  return (
    <section className="dock" aria-label="Terminal windows" data-size={dock}>
      <header className="dock-head">
        <ul className="dock-tabs" aria-label="Open terminals">
          {all.map((each) => (
            <Tab
              key={each.key}
              of={each}
              name={terminalDisplayName(all, each)}
              chosen={each.key === chosen}
              beside={each.key === shown[1]}
            />
          ))}
        </ul>
        <button
          type="button"
          className="dock-button"
          title="Another one there"
          aria-label={`Another terminal on ${first.title}`}
          onClick={() => openTerminal(first.cluster, first.target, first.title)}
        >
          +
        </button>
        <span className="grow" />
        <TerminalToolbar of={first} finding={finding} onFind={() => setFinding(!finding)} />
        <button
          type="button"
          className="btn btn-bare"
          onClick={() => useTerminalStore.setState({ dock: dock === 'whole' ? 'half' : 'whole' })}
        >
          {dock === 'whole' ? 'Smaller' : 'Larger'}
        </button>
        <button
          type="button"
          className="btn btn-bare"
          onClick={() => useTerminalStore.setState({ dock: 'hidden' })}
        >
          Hide
        </button>
      </header>
      {finding && <Find key={first.key} of={first} onClose={() => setFinding(false)} />}
      <div className="dock-panes" data-split={shown.length > 1}>
        {shown.map((key) => {
          const terminal = all.find((each) => each.key === key)
          return terminal && <TerminalPane key={key} of={terminal} />
        })}
      </div>
    </section>
  )
}

interface TabProps {
  readonly of: TerminalTab
  readonly name: string
  readonly chosen: boolean
  readonly beside: boolean
}

function Tab({ of, name, chosen, beside }: TabProps) {
  return (
    <li className="dock-tab" data-chosen={chosen || beside}>
      <button
        type="button"
        className="dock-name"
        aria-current={chosen}
        onClick={() => useTerminalStore.setState({ shown: [of.key] })}
      >
        <StatusIcon {...marks[of.state]} label={words[of.state]} />
        {name}
      </button>
      {!chosen && (
        <button
          type="button"
          className="dock-button"
          title={beside ? 'No longer beside it' : 'Show it beside the other'}
          aria-label={`${beside ? 'Put away' : 'Show beside'} ${name}`}
          onClick={() => splitTerminal(of.key)}
        >
          ◫
        </button>
      )}
      <button
        type="button"
        className="dock-button"
        title={isConsole(of) ? 'Close it; what runs there goes on' : 'Close it, and what runs in it'}
        aria-label={`Close the terminal on ${name}`}
        onClick={() => closeTerminal(of.key)}
      >
        ×
      </button>
    </li>
  )
}

function Find({ of, onClose }: { of: TerminalTab; onClose: () => void }) {
  const [typed, setTyped] = useState('')
  const [missing, setMissing] = useState(false)
  const find = (back: boolean) => setMissing(typed !== '' && !getTerminalView(of.key, of.title).find(typed, back))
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
          aria-label="Find in the terminal"
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        <button type="submit" className="btn">
          Before
        </button>
        <button type="button" className="btn" onClick={() => find(false)}>
          After
        </button>
        <span role="status">{missing ? 'Not there' : ''}</span>
      </form>
    </search>
  )
}
