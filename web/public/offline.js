// The URL is still that of the requested page, so a reload opens it.
setInterval(() => {
  fetch('/api/health/live', { cache: 'no-store' }).then(
    (response) => response.ok && location.reload(),
    () => {},
  )
}, 5_000)
