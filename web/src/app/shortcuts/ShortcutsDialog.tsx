import { Switch } from '../../components/forms/Switch.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { useLayoutStore } from '../../features/appearance/layoutStore.ts'
import { hasRole, useSessionStore } from '../../features/auth/store.ts'
import { closeOverlay } from '../overlayStore.ts'
import { PALETTE_KEY_LABEL, SHORTCUT_GROUPS, type Shortcut, shortcuts } from './shortcuts.ts'
import './shortcuts-dialog.css'

const KEY_LABELS: Readonly<Record<string, string>> = {
  ArrowDown: '↓',
  ArrowUp: '↑',
  Escape: 'Esc',
  'Ctrl+k': PALETTE_KEY_LABEL,
}

export default function ShortcutsDialog() {
  const singleKeysEnabled = useLayoutStore((layout) => layout.keys)
  const role = useSessionStore((session) => session.role)
  const available = shortcuts.filter((shortcut) => hasRole(role, shortcut.role))
  return (
    <TitledDialog title="Keyboard shortcuts" wide onClose={closeOverlay}>
      <Switch
        label="Single-key shortcuts"
        description={`${PALETTE_KEY_LABEL} always works`}
        checked={singleKeysEnabled}
        onChange={(keys) => useLayoutStore.setState({ keys })}
      />
      <div className="shortcut-groups">
        {SHORTCUT_GROUPS.map((group) => (
          <section key={group} aria-label={group}>
            <h3>{group}</h3>
            <dl>
              {available
                .filter((shortcut) => shortcut.group === group)
                .map((shortcut) => (
                  <ShortcutRow key={shortcut.keys} shortcut={shortcut} />
                ))}
            </dl>
          </section>
        ))}
      </div>
    </TitledDialog>
  )
}

function ShortcutRow({ shortcut }: { readonly shortcut: Shortcut }) {
  const [first = '', second] = shortcut.keys.split(' ')
  return (
    <div>
      <dt>
        <kbd>{KEY_LABELS[first] ?? first}</kbd>
        {second && <kbd>{second}</kbd>}
      </dt>
      <dd>{shortcut.title}</dd>
    </div>
  )
}
