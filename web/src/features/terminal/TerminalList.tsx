import { closeTerminal } from './live.ts'
import { showTerminal, type TerminalTab, terminalDisplayName, terminalStateLabels } from './store.ts'
import './terminals-panel.css'

export function TerminalList({ terminals }: { readonly terminals: readonly TerminalTab[] }) {
  if (terminals.length === 0) {
    return null
  }
  return (
    <ul className="terminals-open">
      {terminals.map((terminal) => {
        const name = terminalDisplayName(terminals, terminal)
        return (
          <li key={terminal.key} className="inline">
            <span className="grow">
              {name} <span className="dim">{terminalStateLabels[terminal.state]}</span>
            </span>
            <button
              type="button"
              className="btn btn-small"
              aria-label={`Show terminal ${name}`}
              onClick={() => showTerminal(terminal.key)}
            >
              Show
            </button>
            <button
              type="button"
              className="btn btn-small"
              aria-label={`Close terminal ${name}`}
              onClick={() => closeTerminal(terminal.key)}
            >
              Close
            </button>
          </li>
        )
      })}
    </ul>
  )
}
