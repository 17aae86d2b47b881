using System.Collections.Concurrent;

namespace Jarvis.Maintenance.Watchers;

/// <summary>A watcher's latest check-in, and since when its check-ins have reported a fault.</summary>
internal sealed record WatcherContact(
    DateTimeOffset At,
    string? Address,
    WatcherCheckIn CheckIn,
    DateTimeOffset? FaultSince
);

/// <summary>Remembers the latest check-in of each watcher since the server started.</summary>
internal sealed class WatcherPresence(TimeProvider time)
{
    private static readonly TimeSpan MaxOnlineAge = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<Guid, WatcherContact> _contacts = new();

    public IEnumerable<WatcherContact> Online => _contacts.Values.Where(IsOnline);

    public WatcherContact? Find(Guid id) => _contacts.GetValueOrDefault(id);

    public bool IsOnline(WatcherContact contact) => time.GetUtcNow() - contact.At <= MaxOnlineAge;

    public void Record(Guid id, string? address, WatcherCheckIn checkIn)
    {
        var now = time.GetUtcNow();
        DateTimeOffset? faultSince = checkIn.Fault is null ? null : Find(id)?.FaultSince ?? now;
        _contacts[id] = new(now, address, checkIn, faultSince);
    }

    public void Remove(Guid id) => _contacts.TryRemove(id, out _);
}
