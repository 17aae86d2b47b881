using System.Collections.Concurrent;

namespace Jarvis.Server.Tests;

/// <summary>The requests that a fake clock waits for. A request in transit occupies no thread.</summary>
internal sealed class PendingRequests
{
    private readonly ConcurrentDictionary<Guid, string> _urls = new();
    private readonly ConcurrentDictionary<string, bool> _blockedUrls = new(StringComparer.Ordinal);

    public bool ExpectsResponse => _urls.Any(request => !_blockedUrls.ContainsKey(request.Value));

    public void Add(Guid id, Uri url) => _urls[id] = url.GetLeftPart(UriPartial.Path);

    public void Remove(Guid id) => _urls.TryRemove(id, out _);

    /// <summary>
    /// Stops waiting for the pending requests and for later ones to the same URLs. A fault holds them, or they wait for
    /// the clock.
    /// </summary>
    public void MarkAsBlocked()
    {
        foreach (var (_, url) in _urls)
        {
            _blockedUrls[url] = true;
        }
    }
}
