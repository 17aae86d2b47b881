import './guests.css'

/** The first tag and the number of further tags, for a narrow table cell. */
export function FirstGuestTag({ tags }: { readonly tags: readonly string[] }) {
  if (tags.length === 0) {
    return null
  }
  return (
    <span className="guest-tags-cell" title={tags.join(', ')}>
      <span className="tag truncate">{tags[0]}</span>
      {tags.length > 1 && (
        <>
          <span aria-hidden="true">+{tags.length - 1}</span>
          <span className="sr-only">{tags.slice(1).join(', ')}</span>
        </>
      )}
    </span>
  )
}

export function GuestTags({ tags }: { readonly tags: readonly string[] }) {
  return (
    <span className="guest-tags" title={tags.join(', ')}>
      {tags.map((tag) => (
        <span key={tag} className="tag">
          {tag}
        </span>
      ))}
    </span>
  )
}
