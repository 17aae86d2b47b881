using System.Collections.Concurrent;

namespace Jarvis.Server.Watchers;

/// <summary>A watcher's latest check-in.</summary>
internal sealed record WatcherContact(DateTimeOffset At, string? Address, WatcherCheckIn CheckIn);

/// <summary>Remembers the latest check-in of each watcher since the server started.</summary>
internal sealed class WatcherPresence(TimeProvider time)
{
    private static readonly TimeSpan MaxOnlineAge = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<Guid, WatcherContact> _contacts = new();

    public IEnumerable<WatcherContact> Online => _contacts.Values.Where(IsOnline);

    public WatcherContact? Find(Guid id) => _contacts.GetValueOrDefault(id);

    public bool IsOnline(WatcherContact contact) => time.GetUtcNow() - contact.At <= MaxOnlineAge;

    public void Record(Guid id, string? address, WatcherCheckIn checkIn) =>
        _contacts[id] = new(time.GetUtcNow(), address, checkIn);

    public void Remove(Guid id) => _contacts.TryRemove(id, out _);
}
