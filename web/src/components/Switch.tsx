import './switch.css'

interface Props {
  readonly label: string
  readonly description?: string | undefined
  readonly checked: boolean
  readonly disabled?: boolean
  readonly onChange: (on: boolean) => void
}

export const Switch = ({ label, description: note, checked: on, disabled = false, onChange: onTurn }: Props) => (
  <label className="toggle">
    <input
      type="checkbox"
      role="switch"
      checked={on}
      aria-checked={on}
      disabled={disabled}
      onChange={(event) => onTurn(event.target.checked)}
    />
    <i />
    <span>
      {label}
      {note && <span className="toggle-note">{note}</span>}
    </span>
  </label>
)
