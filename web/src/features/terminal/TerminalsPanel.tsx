import { useMemo, useState } from 'react'
import { runWithSsh } from '../actions/ssh/availability.ts'
import { useCluster } from '../clusters/store.ts'
import { openTerminal, useTerminalStore } from './store.ts'
import { TerminalList } from './TerminalList.tsx'
import './terminals-panel.css'

const MAX_RESULTS = 8

/** Lists the open terminals, and opens new ones on the current cluster's nodes and guests. */
export default function TerminalsPanel() {
  const terminals = useTerminalStore(({ all }) => all)
  const cluster = useCluster(({ key }) => key)
  const nodes = useCluster((state) => state.nodes)
  const onlineNodes = [...(nodes?.values() ?? [])].filter(
    ({ missing, status }) => !missing && status === 'online',
  )
  return (
    <div className="stack">
      <TerminalList terminals={terminals} />
      <fieldset className="terminals-nodes">
        <legend>Open a terminal on</legend>
        {cluster !== null &&
          onlineNodes.map(({ name }) => (
            <button
              key={name}
              type="button"
              className="btn"
              onClick={() =>
                void runWithSsh(cluster, name, () => openTerminal(cluster, `node/${name}`, name))
              }
            >
              {name}
            </button>
          ))}
        {onlineNodes.length === 0 && <span className="dim">No node is online</span>}
      </fieldset>
      {cluster !== null && <GuestSearch key={cluster} cluster={cluster} />}
    </div>
  )
}

function GuestSearch({ cluster }: { readonly cluster: string }) {
  const [input, setInput] = useState('')
  const guests = useCluster((state) => state.guests)
  const search = input.trim().toLowerCase()
  const matches = useMemo(() => {
    if (search === '') {
      return []
    }
    return [...(guests?.values() ?? [])].filter(
      ({ missing, name, status, vmid }) =>
        !missing && status === 'running' && `${name} ${vmid}`.toLowerCase().includes(search),
    )
  }, [guests, search])
  return (
    <search className="terminals-guests">
      <input
        type="search"
        className="field"
        maxLength={100}
        aria-label="Search running guests"
        placeholder="Search running guests by name or ID"
        value={input}
        onChange={(event) => setInput(event.target.value)}
      />
      {matches.slice(0, MAX_RESULTS).map(({ name, vmid }) => (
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
        {search !== '' && matches.length === 0 && 'No running guest matches'}
        {matches.length > MAX_RESULTS && `${(matches.length - MAX_RESULTS).toLocaleString('en')} more`}
      </span>
    </search>
  )
}
