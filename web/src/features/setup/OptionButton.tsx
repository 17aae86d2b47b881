interface Props {
  readonly title: string
  readonly words: string
  readonly onChoose: () => void
}

/** One way on of several. */
export const OptionButton = ({ title, words, onChoose }: Props) => (
  <button type="button" className="way" onClick={onChoose}>
    <b>{title}</b>
    <span>{words}</span>
  </button>
)
