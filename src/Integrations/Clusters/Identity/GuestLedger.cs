using System.Collections.Concurrent;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Knows which guest had each of a cluster's VMIDs at what time. Proxmox identifies backups, tasks and metrics by VMID,
/// and gives a free VMID to the next new guest, which must not inherit them. <see cref="GuestTracker"/> keeps it current.
/// </summary>
internal sealed class GuestLedger
{
    private readonly ConcurrentDictionary<int, VmidRecord> _records = new();
    private readonly ConcurrentDictionary<int, bool> _unsaved = new();

    /// <summary>The guests whose marks were confirmed since Jarvis last missed a part of the task list.</summary>
    private readonly ConcurrentDictionary<int, bool> _watched = new();
    private readonly Lock _lock = new();
    private volatile BackupListing _backups = new([], DateTimeOffset.MinValue);

    public IEnumerable<VmidRecord> Records => _records.Select(entry => entry.Value);

    public bool HasUnsavedRecords => !_unsaved.IsEmpty;

    public VmidRecord? Find(int? vmid) => _records.GetValueOrDefault(vmid ?? 0);

    /// <summary>Returns the guest that a backup or a task is of, given its start by Proxmox's clock.</summary>
    public Ownership FindOwner(int? vmid, DateTimeOffset? startedAt) =>
        Find(vmid)?.FindOwner(startedAt ?? DateTimeOffset.MinValue) ?? new(IsCurrent: true, null);

    /// <summary>Whether a backup or a task is of another guest than the one that has its VMID now.</summary>
    public bool IsOfEarlierGuest(int? vmid, DateTimeOffset? startedAt) => !FindOwner(vmid, startedAt).IsCurrent;

    /// <summary>Whether one of Jarvis's own records is of another guest than the one that has its VMID now.</summary>
    public bool IsEarlierRecord(int? vmid, DateTimeOffset? at) => at < Find(vmid)?.RecordsSince;

    /// <summary>Whether a guest that had this VMID at or after the given time has been replaced.</summary>
    public bool WasReplacedSince(int? vmid, DateTimeOffset at) =>
        Find(vmid) is { } record
        && record.Tenures.Exists(tenure => tenure.GoneAt > at && tenure.Identity != record.Last.Identity);

    /// <summary>Whether the settings under this VMID may still be those of an earlier guest.</summary>
    public bool IsChangingHands(int? vmid) =>
        Find(vmid) is { } record && (record.IsInDoubt || record.Cleanup is not GuestCleanup.None);

    /// <summary>Whether a new guest with this VMID could get another guest's backups, and prune them.</summary>
    public bool MayHaveBackups(int vmid) => _backups.Vmids.Contains(vmid) || Find(vmid)?.Last.GoneAt > _backups.At;

    /// <summary>Notes the VMIDs in a listing of backups. An incomplete listing only adds to them.</summary>
    public void ObserveBackups(IEnumerable<int> vmids, bool isComplete, DateTimeOffset listedAt) =>
        _backups = isComplete ? new([.. vmids], listedAt) : _backups with { Vmids = [.. _backups.Vmids, .. vmids] };

    public bool IsWatched(int vmid) => _watched.ContainsKey(vmid);

    /// <summary>Returns the identity of the guest with this configuration, as far as it is known without a poll.</summary>
    public string GetIdentity(int vmid, IReadOnlyDictionary<string, string> settings)
    {
        var marks = GuestMarks.From(settings);
        if (Find(vmid) is not { Last.Identity: { } identity } record)
        {
            return marks.Hash;
        }

        return record.Last.Marks?.Compare(marks) is MarkMatch.Same && !record.IsInDoubt ? identity : marks.Hash;
    }

    /// <summary>Learns from a configuration that was read for any purpose. Returns whether it is of the known guest.</summary>
    public bool Recognize(int vmid, IReadOnlyDictionary<string, string> settings)
    {
        var marks = GuestMarks.From(settings);
        var isKnown = false;
        Update(vmid, record =>
        {
            if (record.NeedsReading || !record.IsListed || IsUnfinished(settings))
            {
                return record;
            }

            isKnown = record.Last.Marks is not { } known || known.Compare(marks) is MarkMatch.Same;
            if (!isKnown)
            {
                return record with { HasChanged = true };
            }

            _watched[vmid] = true;
            return record.Last.Marks?.Covers(marks) is true ? record : record.WithLast(record.Last.With(marks));
        });
        return isKnown;
    }

    /// <summary>A guest that is being created, cloned or restored does not have its final settings yet.</summary>
    public static bool IsUnfinished(IReadOnlyDictionary<string, string> settings) =>
        settings.GetValueOrDefault("lock") is "create" or "clone";

    /// <summary>Changes a record, if there is one. The change runs under a lock.</summary>
    public void Update(int vmid, Func<VmidRecord, VmidRecord> change)
    {
        lock (_lock)
        {
            if (Find(vmid) is { } record)
            {
                Set(change(record), record);
            }
        }
    }

    public void Load(IEnumerable<VmidRecord> records)
    {
        foreach (var record in records)
        {
            _records[record.Vmid] = record;
        }
    }

    /// <summary>Notes which guests a poll has listed.</summary>
    /// <param name="guests">The guests, with those that are missing.</param>
    /// <param name="previousPoll">When guests were last listed, or null after an interruption.</param>
    /// <param name="now">The time of the poll.</param>
    public void ObserveGuests(ClusterSnapshot guests, DateTimeOffset? previousPoll, DateTimeOffset now)
    {
        lock (_lock)
        {
            if (previousPoll is null)
            {
                _watched.Clear();
            }

            foreach (var record in Records.Where(record => record.IsListed || record.Last.GoneAt is null))
            {
                if (guests.Guest(record.Vmid) is not { Missing: false })
                {
                    var gone = record.Last with { GoneAt = record.Last.GoneAt ?? now };
                    Set(record.WithLast(gone) with { IsListed = false }, record);
                }
            }

            foreach (var guest in guests.View.Guests.Where(guest => !guest.Missing))
            {
                var record = Find(guest.Vmid);
                Set(record is null ? Create(guest, previousPoll, now) : WithListing(record, guest), record);
            }
        }
    }

    public void ObserveTasks(IEnumerable<LifecycleTask> tasks)
    {
        foreach (var task in tasks.OrderBy(task => task.Order))
        {
            Update(task.Vmid, record => SuccessionRules.Apply(record, task));
        }
    }

    /// <summary>Sets <see cref="GuestView.VmidSince"/>.</summary>
    public ClusterView ApplyTo(ClusterView view) =>
        view.Guests.All(guest => guest.VmidSince == Find(guest.Vmid)?.Since)
            ? view
            : view with
            {
                Guests = [.. view.Guests.Select(guest => guest with { VmidSince = Find(guest.Vmid)?.Since })],
            };

    /// <summary>Passes the changed records to <paramref name="save"/>. They stay unsaved if it throws.</summary>
    public async Task SaveAsync(Func<List<VmidRecord>, Task> save)
    {
        var records = _unsaved.Keys.Select(vmid => _records[vmid]).ToList();
        await save(records);
        lock (_lock)
        {
            foreach (var record in records.Where(saved => ReferenceEquals(saved, Find(saved.Vmid))))
            {
                _unsaved.TryRemove(record.Vmid, out _);
            }
        }
    }

    /// <summary>Proxmox lists a new guest before its name, and the view then has the VMID instead.</summary>
    private static string? GetName(GuestView guest) => guest.Name == guest.Ref.Id ? null : guest.Name;

    private static VmidRecord Create(GuestView guest, DateTimeOffset? previousPoll, DateTimeOffset now)
    {
        var tenure = new GuestTenure
        {
            Type = guest.Type,
            Name = GetName(guest),
            Since = previousPoll?.AddSeconds(-1),
            RecordsSince = previousPoll,
            Succession = previousPoll is null ? Succession.Presumed : Succession.Unchecked,
            FirstSeenAt = now,
        };
        return new(guest.Vmid, [tenure]) { IsListed = true, ListedName = tenure.Name };
    }

    private static VmidRecord WithListing(VmidRecord record, GuestView guest)
    {
        var name = guest.Name == record.ListedName ? guest.Name : GetName(guest) ?? record.ListedName;
        var hasChanged =
            record.HasChanged
            || guest.Type != record.Last.Type
            || (record.ListedName is not null && name != record.ListedName);
        if (record.IsListed && name == record.ListedName && hasChanged == record.HasChanged)
        {
            return record;
        }

        var listed = record with { IsListed = true, ListedName = name, HasChanged = hasChanged };
        return listed.Last.Name is null && name is not null && !listed.NeedsReading
            ? listed.WithLast(listed.Last with { Name = name })
            : listed;
    }

    private void Set(VmidRecord record, VmidRecord? before)
    {
        if (ReferenceEquals(record, before))
        {
            return;
        }

        _records[record.Vmid] = record;
        if (before is null || before with { IsListed = record.IsListed } != record)
        {
            _unsaved[record.Vmid] = true;
        }
    }

    private sealed record BackupListing(HashSet<int> Vmids, DateTimeOffset At);
}
