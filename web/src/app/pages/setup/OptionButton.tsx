interface Props {
  readonly title: string
  readonly description: string
  readonly disabled?: boolean
  readonly onClick: () => void
}

export const OptionButton = ({ title, description, disabled = false, onClick }: Props) => (
  <button type="button" className="setup-option" disabled={disabled} onClick={onClick}>
    <b>{title}</b> <span>{description}</span>
  </button>
)
