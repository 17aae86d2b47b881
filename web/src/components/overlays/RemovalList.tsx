import './removal-list.css'

export function RemovalList({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  return (
    <div className="removal-list">
      <strong>{title}</strong>
      <ul aria-label={title}>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </div>
  )
}
