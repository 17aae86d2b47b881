using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The last configuration that any feature has read for each guest of a cluster. A write by Jarvis, a task, a start or a
/// change in the polled state makes it outdated. Other edits in Proxmox leave no sign, so each reader states the age
/// that it accepts, and one that decides or verifies a change to a guest asks the client instead.
/// </summary>
/// <remarks>It ignores the caller's scope, and is never stored. Take a guest's lock from the polled state.</remarks>
internal sealed class GuestConfigCache(LiveCluster cluster) : IGuestConfigObserver
{
    [Limit("Guests whose configurations an overview, such as a shutdown plan, always reads again")]
    private const int MaxFreshGuests = 50;

    private const char Separator = '\0';

    [Limit("Time for which an overview of more guests reuses a configuration that shows no sign of a change")]
    private static readonly TimeSpan MaxOverviewAge = TimeSpan.FromHours(24);

    /// <summary>These hold secrets. Without its digest, a cached configuration cannot be the base of a write.</summary>
    private static readonly string[] OmittedKeys = ["cipassword", "description", "digest", "env", "sshkeys"];

    private readonly ConcurrentDictionary<int, Slot> _slots = [];
    private long _lastReadNumber;

    /// <summary>The age that a list or warning about this many guests accepts. Proxmox has one call per guest.</summary>
    public static TimeSpan GetOverviewAge(int guestCount) =>
        guestCount > MaxFreshGuests ? MaxOverviewAge : TimeSpan.Zero;

    /// <summary>Returns null if the configuration is unread, outdated or too old.</summary>
    public GuestConfig? Find(int vmid, TimeSpan maxAge) => FindCurrent(vmid, maxAge)?.Unpack();

    /// <summary>Returns the guest's last configuration even if it is outdated, but never that of an earlier guest.</summary>
    public GuestConfig? FindLast(int vmid) => _slots.GetValueOrDefault(vmid)?.Entry?.Unpack();

    /// <summary>Returns the purpose in the notes of <see cref="FindLast"/>, which is untrusted text.</summary>
    public string? FindPurpose(int vmid) => _slots.GetValueOrDefault(vmid)?.Entry?.Purpose?.Value;

    public GuestProfile? FindProfile(int vmid) =>
        FindLast(vmid) is { } config ? GuestProfile.From(config, FindPurpose(vmid)) : null;

    /// <summary>Whether <see cref="FindLast"/> has a configuration.</summary>
    public bool Contains(int vmid) => _slots.GetValueOrDefault(vmid)?.Entry is not null;

    /// <summary>Like <see cref="Find"/>, but parses once, for work that asks in every pass.</summary>
    public GuestOptions? FindOptions(int vmid) => FindCurrent(vmid, GuestOptions.MaxAge)?.Options;

    /// <summary>Returns a number that changes whenever the configuration has probably changed.</summary>
    public int GetRevision(int vmid) => _slots.GetValueOrDefault(vmid)?.Revision ?? 0;

    /// <summary>Returns the cached configuration, or else reads it.</summary>
    /// <exception cref="ProxmoxException">The configuration could not be read.</exception>
    public async Task<GuestConfig> GetAsync(
        ProxmoxClient client,
        GuestView guest,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    )
    {
        var type = guest.GetApiType();
        return Find(guest.Vmid, maxAge)
            ?? await client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, cancellationToken);
    }

    public Action<GuestConfig> BeginRead(int vmid, TimeProvider clock)
    {
        if (cluster.Unfiltered.Guest(vmid) is not { Missing: false })
        {
            return _ => { };
        }

        // A response can be older than a change that was seen while it was on its way, so all this is taken now.
        var slot = _slots.GetOrAdd(vmid, _ => new());
        var (revision, number, age) = (
            slot.Revision,
            Interlocked.Increment(ref _lastReadNumber),
            Freshness.FromNow(clock)
        );
        return config => slot.Save(new(Pack(config), ReadPurposeLater(config.Description), revision, number, age));
    }

    public void Invalidate(int vmid) => _slots.GetOrAdd(vmid, _ => new()).Invalidate();

    /// <summary>Applies the signs of a change in a poll.</summary>
    public void Observe(ClusterChange change)
    {
        foreach (var guest in change.Delta.Guests ?? [])
        {
            if (change.Before.Guest(guest.Vmid) is not { } before || MayBeAnotherGuest(before, guest))
            {
                _slots.TryRemove(guest.Vmid, out _);
            }
            else if (MayHaveChanged(before, guest))
            {
                Invalidate(guest.Vmid);
            }
        }

        foreach (var task in change.Delta.Tasks ?? [])
        {
            var isEdit = task.Type is not "vzdump" && !TaskNames.IsGuestConsole(task.Type);
            if (isEdit && change.After.FindGuestByVmidText(task.Target) is { } guest)
            {
                Invalidate(guest.Vmid);
            }
        }

        foreach (var vmid in change.Delta.RemovedGuests ?? [])
        {
            _slots.TryRemove(vmid, out _);
        }
    }

    private static bool MayBeAnotherGuest(GuestView before, GuestView after) =>
        (before.Type, before.Name, before.VmidSince) != (after.Type, after.Name, after.VmidSince);

    /// <summary>A stop and a backup change nothing, and both happen to many guests at once.</summary>
    private static bool MayHaveChanged(GuestView before, GuestView after)
    {
        var hasStarted = after.StartedAt is not null && after.StartedAt != before.StartedAt;
        return hasStarted || GetSettings(before) != GetSettings(after) || !before.Tags.SequenceEqual(after.Tags);

        static (string, double?, long?, int, bool, bool, string?) GetSettings(GuestView guest) =>
            (
                guest.Node,
                guest.MaxCpu,
                guest.MaxMemory,
                guest.DiskResizes,
                guest.Template,
                guest.Missing,
                guest.Lock is "backup" ? null : guest.Lock
            );
    }

    /// <summary>A fifth of the size of a dictionary of strings.</summary>
    private static byte[] Pack(GuestConfig config)
    {
        var texts = config
            .Settings.Where(setting => !OmittedKeys.Contains(setting.Key))
            .SelectMany(setting => (string[])[setting.Key, setting.Value])
            .Select(text => text.Replace(Separator, ' ') + Separator);
        return Encoding.UTF8.GetBytes(string.Concat(texts));
    }

    /// <summary>Redacting notes is slow, and few readers need the result.</summary>
    private static Lazy<string?>? ReadPurposeLater(string? notes) =>
        notes is null ? null : new(() => GuestPurpose.Read(notes));

    private Entry? FindCurrent(int vmid, TimeSpan maxAge) =>
        maxAge > TimeSpan.Zero
        && _slots.GetValueOrDefault(vmid) is { Entry: { } entry } slot
        && entry.Revision == slot.Revision
        && entry.Age.IsWithin(maxAge)
            ? entry
            : null;

    private sealed record Entry(byte[] Settings, Lazy<string?>? Purpose, int Revision, long ReadNumber, Freshness Age)
    {
        public GuestOptions Options => field ??= GuestOptions.From(Unpack());

        public GuestConfig Unpack()
        {
            var texts = Encoding.UTF8.GetString(Settings).Split(Separator);
            Dictionary<string, string> settings = new(texts.Length / 2);
            for (var index = 1; index < texts.Length; index += 2)
            {
                settings[texts[index - 1]] = texts[index];
            }

            return new(settings);
        }
    }

    /// <summary>The state of one guest. A later guest with the VMID gets a new slot, which no earlier read can reach.</summary>
    private sealed class Slot
    {
        private int _revision;
        private Entry? _entry;

        public int Revision => Volatile.Read(ref _revision);

        public Entry? Entry => Volatile.Read(ref _entry);

        public void Invalidate() => Interlocked.Increment(ref _revision);

        public void Save(Entry entry) =>
            ImmutableInterlocked.Update(ref _entry, current =>
                current?.ReadNumber > entry.ReadNumber ? current : entry
            );
    }
}
