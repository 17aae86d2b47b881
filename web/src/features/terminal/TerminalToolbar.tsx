import { useState } from 'react'
import { sendTerminalInput } from './live.ts'
import { FONT_SIZE_RANGE, type TerminalTab, useTerminalPreferences } from './store.ts'
import { Popover } from '../../components/Popover.tsx'
import { getTerminalView } from './terminalView.ts'

const MOST_COMMANDS = 50

interface Props {
  readonly of: TerminalTab
  readonly finding: boolean
  readonly onFind: () => void
}

export function TerminalToolbar({ of, finding, onFind }: Props) {
  return (
    <>
      <Popover label="Quick commands" face="Commands" className="btn btn-bare">
        <Commands of={of} />
      </Popover>
      <button type="button" className="btn btn-bare" aria-pressed={finding} onClick={onFind}>
        Find
      </button>
      <Popover label="Look and clipboard" face="More" className="btn btn-bare">
        <Look of={of} />
      </Popover>
    </>
  )
}

/** Lines to choose from. They are typed and not sent: Enter is the person's. */
function Commands({ of }: { of: TerminalTab }) {
  const commands = useTerminalPreferences((look) => look.commands)
  const [added, setAdded] = useState('')
  const set = (list: readonly string[]) =>
    useTerminalPreferences.setState({ commands: list.slice(0, MOST_COMMANDS) })
  return (
    <>
      <ul className="dock-commands">
        {commands.map((line) => (
          <li key={line}>
            <button
              type="button"
              className="mono"
              data-away
              onClick={() => {
                sendTerminalInput(of.key, line)
                getTerminalView(of.key, of.title).focus()
              }}
            >
              {line}
            </button>
            <button
              type="button"
              className="dock-button"
              aria-label={`Remove ${line}`}
              onClick={() => set(commands.filter((each) => each !== line))}
            >
              ×
            </button>
          </li>
        ))}
      </ul>
      <form
        className="dock-find"
        onSubmit={(event) => {
          event.preventDefault()
          if (added.trim() !== '') {
            set([...new Set([...commands, added.trim()])])
          }
          setAdded('')
        }}
      >
        <input
          className="field"
          aria-label="Another command"
          placeholder="Another command"
          value={added}
          maxLength={500}
          onChange={(event) => setAdded(event.target.value)}
        />
        <button type="submit" className="btn">
          Add
        </button>
      </form>
    </>
  )
}

function Look({ of }: { of: TerminalTab }) {
  const { size, spoken } = useTerminalPreferences()
  const [trouble, setTrouble] = useState<string | null>(null)
  const face = getTerminalView(of.key, of.title)
  const clip = async (work: () => Promise<void>) => {
    try {
      await work()
      setTrouble(null)
    } catch {
      setTrouble('The browser does not let this page do that. Ctrl Shift V and Ctrl C do.')
    }
  }
  const grow = (by: number) =>
    useTerminalPreferences.setState({ size: Math.min(FONT_SIZE_RANGE[1], Math.max(FONT_SIZE_RANGE[0], size + by)) })
  return (
    <div className="dock-look">
      <div className="pane-buttons">
        <button
          type="button"
          className="btn"
          onClick={() => void clip(() => navigator.clipboard.writeText(face.marked()))}
        >
          Copy
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => void clip(async () => face.paste(await navigator.clipboard.readText()))}
        >
          Paste
        </button>
      </div>
      <div className="pane-buttons">
        <button type="button" className="btn" aria-label="Smaller letters" onClick={() => grow(-1)}>
          A−
        </button>
        <span>{size} px</span>
        <button type="button" className="btn" aria-label="Larger letters" onClick={() => grow(1)}>
          A+
        </button>
      </div>
      <label className="tick">
        <input
          type="checkbox"
          checked={spoken}
          onChange={(event) => useTerminalPreferences.setState({ spoken: event.target.checked })}
        />
        <span>Tell screen readers what it says</span>
      </label>
      {trouble && <p role="status">{trouble}</p>}
    </div>
  )
}
