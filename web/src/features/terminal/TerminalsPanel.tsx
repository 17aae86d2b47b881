import { useMemo, useState } from 'react'
import { closeTerminal } from './live.ts'
import { useCluster } from '../clusters/store.ts'
import { terminalDisplayName, openTerminal, showTerminal, useTerminalStore } from './store.ts'
import './terminals-panel.css'

const words = { opening: 'opening', open: 'open', away: 'connection lost', over: 'ended' } as const

/** More than one looks through; whoever is not among them is named more closely. */
const MOST = 8

/** The terminals that are open, and where another can be opened. */
export default function TerminalsPanel() {
  const all = useTerminalStore((terminals) => terminals.all)
  const cluster = useCluster((whole) => whole.key)
  const nodes = useCluster((whole) => whole.nodes)
  const online = [...(nodes?.values() ?? [])].filter(({ missing, status }) => !missing && status === 'online')
  return (
    <div className="terminals">
      {all.length > 0 && (
        <ul className="terminals-open">
          {all.map((each) => (
            <li key={each.key}>
              <button type="button" className="grow" onClick={() => showTerminal(each.key)}>
                {terminalDisplayName(all, each)} <span className="dim">{words[each.state]}</span>
              </button>
              <button type="button" className="btn btn-bare" onClick={() => closeTerminal(each.key)}>
                Close<span className="sr-only"> the terminal on {terminalDisplayName(all, each)}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
      <fieldset className="terminals-nodes">
        <legend>Open one on</legend>
        {cluster !== null &&
          online.map(({ name }) => (
            <button
              key={name}
              type="button"
              className="btn"
              onClick={() => openTerminal(cluster, `node/${name}`, name)}
            >
              {name}
            </button>
          ))}
        {online.length === 0 && <span className="dim">No node is online.</span>}
      </fieldset>
      {cluster !== null && <Inside key={cluster} cluster={cluster} />}
    </div>
  )
}

/** The way into guests, of which there may be thousands: they are asked for. */
function Inside({ cluster }: { cluster: string }) {
  const [asked, setAsked] = useState('')
  const guests = useCluster((whole) => whole.guests)
  const words = asked.trim().toLowerCase()
  const found = useMemo(
    () =>
      words === ''
        ? []
        : [...(guests?.values() ?? [])].filter(
            ({ missing, name, status, vmid }) =>
              !missing && status === 'running' && `${name} ${vmid}`.toLowerCase().includes(words),
          ),
    [guests, words],
  )
  return (
    <search className="terminals-guests">
      <input
        type="search"
        className="field"
        maxLength={100}
        aria-label="Open one in a guest that runs"
        placeholder="… or in a guest, by name or number"
        value={asked}
        onChange={(event) => setAsked(event.target.value)}
      />
      {found.slice(0, MOST).map(({ name, vmid }) => (
        <button
          key={vmid}
          type="button"
          className="btn"
          onClick={() => openTerminal(cluster, `guest/${vmid}`, name)}
        >
          {name} <span className="dim">{vmid}</span>
        </button>
      ))}
      <span className="dim" role="status">
        {words !== '' && found.length === 0 && 'None that runs is called so.'}
        {found.length > MOST && `${found.length - MOST} more`}
      </span>
    </search>
  )
}
