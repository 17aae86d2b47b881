import './switch.css'

interface Props {
  readonly label: string
  readonly description?: string | undefined
  readonly checked: boolean
  readonly disabled?: boolean
  readonly onChange: (checked: boolean) => void
}

export const Switch = ({ label, description, checked, disabled = false, onChange }: Props) => (
  <label className="toggle">
    <input
      type="checkbox"
      role="switch"
      checked={checked}
      aria-checked={checked}
      disabled={disabled}
      onChange={(event) => onChange(event.target.checked)}
    />
    <i />
    <span>
      {label}
      {description && <span className="toggle-note">{description}</span>}
    </span>
  </label>
)
