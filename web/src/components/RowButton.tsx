interface Props {
  readonly label: string
  /** Appended to the label for screen readers, to identify the row. */
  readonly subject: string
  readonly danger?: boolean
  readonly disabled?: boolean
  readonly onClick: () => void
}

export const RowButton = ({ label, subject, danger = false, disabled = false, onClick }: Props) => (
  <button type="button" className={danger ? 'btn btn-danger' : 'btn'} disabled={disabled} onClick={onClick}>
    {label} <span className="sr-only">{subject}</span>
  </button>
)
