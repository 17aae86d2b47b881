import { X } from 'lucide-react'
import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Popover } from '../../components/overlays/Popover.tsx'
import { sendTerminalInput } from './live.ts'
import { FONT_SIZE_RANGE, type TerminalTab, useTerminalPreferences } from './store.ts'
import { getTerminalView } from './terminalView.ts'

const MAX_COMMANDS = 50

interface Props {
  readonly terminal: TerminalTab
  readonly isSearchOpen: boolean
  readonly onToggleSearch: () => void
}

export function TerminalToolbar({ terminal, isSearchOpen, onToggleSearch }: Props) {
  return (
    <>
      <Popover label="Quick commands" trigger="Commands" className="btn btn-bare">
        <QuickCommands terminal={terminal} />
      </Popover>
      <button type="button" className="btn btn-bare" aria-pressed={isSearchOpen} onClick={onToggleSearch}>
        Find
      </button>
      <Popover label="Terminal options" trigger="Options" className="btn btn-bare">
        <TerminalOptions terminal={terminal} />
      </Popover>
    </>
  )
}

/** A chosen command is only typed into the terminal. The user presses Enter. */
function QuickCommands({ terminal }: Pick<Props, 'terminal'>) {
  const commands = useTerminalPreferences((preferences) => preferences.commands)
  const [draft, setDraft] = useState('')
  const saveCommands = (list: readonly string[]) =>
    useTerminalPreferences.setState({ commands: list.slice(0, MAX_COMMANDS) })
  const typeCommand = (command: string) => {
    sendTerminalInput(terminal.key, command)
    getTerminalView(terminal.key, terminal.title).focus()
  }
  return (
    <>
      <ul className="dock-commands">
        {commands.map((command) => (
          <li key={command}>
            <button type="button" className="mono" data-close onClick={() => typeCommand(command)}>
              {command}
            </button>
            <button
              type="button"
              className="dock-button"
              aria-label={`Remove ${command}`}
              onClick={() => saveCommands(commands.filter((other) => other !== command))}
            >
              <X size={14} />
            </button>
          </li>
        ))}
      </ul>
      <form
        className="dock-find"
        onSubmit={(event) => {
          event.preventDefault()
          if (draft.trim() !== '') {
            saveCommands([...new Set([...commands, draft.trim()])])
          }
          setDraft('')
        }}
      >
        <input
          className="field"
          aria-label="New command"
          placeholder="New command"
          value={draft}
          maxLength={500}
          onChange={(event) => setDraft(event.target.value)}
        />
        <button type="submit" className="btn">
          Add
        </button>
      </form>
    </>
  )
}

function TerminalOptions({ terminal }: Pick<Props, 'terminal'>) {
  const { size: fontSize, spoken: screenReaderMode } = useTerminalPreferences()
  const [isClipboardBlocked, setClipboardBlocked] = useState(false)
  const view = getTerminalView(terminal.key, terminal.title)
  const accessClipboard = async (action: () => Promise<void>) => {
    try {
      await action()
      setClipboardBlocked(false)
    } catch {
      setClipboardBlocked(true)
    }
  }
  const changeFontSize = (step: number) => {
    const [min, max] = FONT_SIZE_RANGE
    useTerminalPreferences.setState({ size: Math.min(max, Math.max(min, fontSize + step)) })
  }
  return (
    <div className="dock-options">
      <div className="inline">
        <button
          type="button"
          className="btn"
          onClick={() => void accessClipboard(() => navigator.clipboard.writeText(view.getSelection()))}
        >
          Copy
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => void accessClipboard(async () => view.paste(await navigator.clipboard.readText()))}
        >
          Paste
        </button>
      </div>
      <div className="inline">
        <button
          type="button"
          className="btn"
          aria-label="Decrease font size"
          onClick={() => changeFontSize(-1)}
        >
          A−
        </button>
        <span>{fontSize} px</span>
        <button
          type="button"
          className="btn"
          aria-label="Increase font size"
          onClick={() => changeFontSize(1)}
        >
          A+
        </button>
      </div>
      <Checkbox
        label="Screen reader mode"
        checked={screenReaderMode}
        onChange={(spoken) => useTerminalPreferences.setState({ spoken })}
      />
      {isClipboardBlocked && (
        <p role="status">The browser blocked clipboard access. Use Ctrl+C and Ctrl+Shift+V.</p>
      )}
    </div>
  )
}
