import { useLayoutStore } from '../features/appearance/layoutStore.ts'
import { setOverlay } from './overlayStore.ts'
import { Dialog } from '../components/Dialog.tsx'
import { Switch } from '../components/Switch.tsx'
import { type Shortcut, shortcuts } from './shortcuts.ts'
import './shortcuts-dialog.css'

const groups = ['Anywhere', 'Go to', 'In lists', 'On the head of a panel'] as const

const faces: Readonly<Record<string, string>> = {
  ArrowDown: '↓',
  ArrowUp: '↑',
  Escape: 'Esc',
  'Alt+Shift+ArrowUp': 'Alt Shift ↑',
  'Alt+Shift+ArrowDown': 'Alt Shift ↓',
  'Alt+Shift+ArrowLeft': 'Alt Shift ←',
  'Alt+Shift+ArrowRight': 'Alt Shift →',
  'Ctrl+k': /mac|iphone|ipad/i.test(navigator.userAgent) ? '⌘ K' : 'Ctrl K',
}

export default function ShortcutsDialog() {
  const keys = useLayoutStore((layout) => layout.keys)
  return (
    <Dialog label="Keyboard shortcuts" className="key-map" onClose={() => setOverlay(null)}>
      <header>
        <h2 className="sheet-title">Keyboard shortcuts</h2>
        <button type="button" className="btn btn-bare" onClick={() => setOverlay(null)}>
          Close
        </button>
      </header>
      <div className="key-groups">
        {groups.map((group) => (
          <section key={group} aria-label={group}>
            <h3>{group}</h3>
            <dl>
              {shortcuts
                .filter((shortcut) => shortcut.group === group)
                .map((shortcut) => (
                  <Row key={shortcut.keys} shortcut={shortcut} />
                ))}
            </dl>
          </section>
        ))}
      </div>
      <Switch
        label="Shortcuts of a single key"
        description="Ctrl K works in any case."
        checked={keys}
        onChange={(on) => useLayoutStore.setState({ keys: on })}
      />
    </Dialog>
  )
}

const Row = ({ shortcut: { keys, title } }: { shortcut: Shortcut }) => (
  <div>
    <dt>
      {keys.split(' ').map((key) => (
        <kbd key={key}>{faces[key] ?? key}</kbd>
      ))}
    </dt>
    <dd>{title}</dd>
  </div>
)
