import './guests.css'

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
