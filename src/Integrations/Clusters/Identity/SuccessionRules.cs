namespace Jarvis.Integrations.Clusters;

/// <summary>Decides whether the guest with a VMID is still the same one. Has no side effects.</summary>
internal static class SuccessionRules
{
    /// <summary>The backups of older guests belong to no guest that Jarvis knows.</summary>
    [Limit("Earlier guests that are remembered for each ID")]
    public const int MaxTenures = 20;

    /// <summary>How far a node's clock can be ahead for a creation to count as that of a guest that has just appeared.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(5);

    /// <summary>Applies a task as the origin of the latest guest, or as evidence of a successor.</summary>
    public static VmidRecord Apply(VmidRecord record, LifecycleTask task)
    {
        // A removal or a restore can still fail and leave the guest as it was.
        if (task.Order <= record.TaskCursor || (task.IsRunning && task.Kind is not LifecycleKind.Create))
        {
            return record;
        }

        var isEarlier = PrecedesFirstSighting(record, task);
        record = record with { TaskCursor = task.Order };
        if (isEarlier)
        {
            var isFirst = record.Tenures.Count == 1 && !record.Last.WasDeleted;
            return isFirst ? record.WithLast(WithOrigin(record.Last, task)) : record;
        }

        return task.Kind switch
        {
            LifecycleKind.Destroy => record with { DestroyedAt = task.StartedAt, CreatedAt = null, RestoredAt = null },
            LifecycleKind.Create => record with { CreatedAt = task.StartedAt, RestoredAt = null },
            _ => record with { RestoredAt = task.StartedAt },
        };
    }

    /// <summary>Weighs the evidence against the configuration of the guest that has the VMID now.</summary>
    /// <param name="record">The VMID.</param>
    /// <param name="type">The listed guest's type.</param>
    /// <param name="marks">Its configuration.</param>
    /// <param name="isWatched">Whether Jarvis has seen every task since it last recognized the guest.</param>
    /// <param name="now">The current time.</param>
    public static VmidRecord Settle(
        VmidRecord record,
        GuestType type,
        GuestMarks marks,
        bool isWatched,
        DateTimeOffset now
    )
    {
        var last = record.Last;
        var isFresh = (record.CreatedAt ?? record.DestroyedAt) is not null && record.RestoredAt is null;
        var same = isFresh ? null : record.Tenures.FindLast(tenure => tenure.Compare(type, marks) is MarkMatch.Same);
        var settled = record with { DestroyedAt = null, CreatedAt = null, RestoredAt = null, HasChanged = false };
        if (ReferenceEquals(same, last) || (!isFresh && WasOnlyEdited(record, type, marks, isWatched)))
        {
            return settled.WithLast(last.With(marks) with { GoneAt = null, WasDeleted = false });
        }

        var succession = isFresh || same is not null ? Succession.Known : Judge(record, type, marks);
        var since = record.SuccessorSince ?? now;
        var isHashTaken = record.Tenures.Exists(tenure => tenure.Identity == marks.Hash);
        var next = new GuestTenure
        {
            Type = type,
            Name = marks.Name ?? record.ListedName,
            Identity = same?.Identity ?? (isHashTaken ? GuestMarks.CreateHash($"{marks.Hash} {now:O}") : marks.Hash),
            Marks = marks.WithEarlier(same?.Marks),
            Since = since,
            RecordsSince = since > last.GoneAt ? since : last.GoneAt,
            Succession = succession,
            IsFresh = isFresh,
            FirstSeenAt = now,
        };
        var cleanup = succession is Succession.Known ? GuestCleanup.Delete : GuestCleanup.Revoke;
        var tenures = settled.WithLast(last with { GoneAt = last.GoneAt ?? now }).Tenures.Add(next);
        return settled with
        {
            Tenures = [.. tenures.TakeLast(MaxTenures)],
            Cleanup = last.WasDeleted || record.Cleanup > cleanup ? record.Cleanup : cleanup,
        };
    }

    /// <summary>Applies the comparison with the newest backup that may be of an earlier guest.</summary>
    public static VmidRecord ApplyBackup(VmidRecord record, MarkMatch match, DateTimeOffset backupAt)
    {
        var last = record.Last;
        if (match is not MarkMatch.Same)
        {
            return record.WithLast(
                last with
                {
                    Since = last.Since ?? backupAt.AddSeconds(1),
                    Succession = match is MarkMatch.Different ? Succession.Known : Succession.Uncertain,
                }
            );
        }

        if (record.Tenures.Count == 1)
        {
            return record.WithLast(last with { Since = null, RecordsSince = null, Succession = Succession.Known });
        }

        var merged = record.Tenures[^2] with
        {
            Identity = last.Identity,
            Marks = last.Marks,
            Name = last.Name,
            GoneAt = null,
            WasDeleted = false,
        };
        return (record with { Tenures = record.Tenures.RemoveAt(record.Tenures.Count - 1) }).WithLast(merged);
    }

    /// <summary>Decides on a setting whose guest the ledger has never seen. Later guests have their own cleanup.</summary>
    public static GuestCleanup Judge(VmidRecord record, UnclaimedSetting setting)
    {
        if (record.Tenures is not [{ Since: { } since, Succession: Succession.Known or Succession.Uncertain } guest])
        {
            return GuestCleanup.None;
        }

        if (!setting.HadGuest)
        {
            return guest.Succession is Succession.Known ? GuestCleanup.Delete : GuestCleanup.Revoke;
        }

        // The guest's other settings may be its own. The first sighting counts too, because a node's clock can be ahead.
        return setting.CreatedAt < since && setting.CreatedAt < guest.FirstSeenAt
            ? GuestCleanup.Revoke
            : GuestCleanup.None;
    }

    private static bool PrecedesFirstSighting(VmidRecord record, LifecycleTask task)
    {
        var firstSeenAt = record.Last.FirstSeenAt;
        if (task.Kind is LifecycleKind.Destroy)
        {
            return task.StartedAt.AddSeconds(1) <= firstSeenAt;
        }

        if (record.DestroyedAt is not null)
        {
            return false;
        }

        var awaitsOrigin = record.TaskCursor == 0 && record.Last is { Succession: Succession.Unchecked, GoneAt: null };
        return task.StartedAt <= (awaitsOrigin ? firstSeenAt + MaxClockSkew : firstSeenAt);
    }

    private static GuestTenure WithOrigin(GuestTenure tenure, LifecycleTask task)
    {
        if (task.Kind is LifecycleKind.Restore)
        {
            var restoredSince = tenure.Since < task.StartedAt ? tenure.Since : task.StartedAt;
            return tenure with { Since = restoredSince, Succession = Succession.Unchecked, IsFresh = false };
        }

        var since = task.Kind is LifecycleKind.Create ? task.StartedAt : task.StartedAt.AddSeconds(1);
        return tenure with
        {
            Since = since,
            RecordsSince = since < tenure.FirstSeenAt ? since : tenure.RecordsSince,
            Succession = Succession.Known,
            IsFresh = true,
        };
    }

    /// <summary>A guest whose marks were never read is known only by its name.</summary>
    private static bool WasOnlyEdited(VmidRecord record, GuestType type, GuestMarks marks, bool isWatched)
    {
        var last = record.Last;
        if (type != last.Type || record.RestoredAt is not null || last.WasDeleted)
        {
            return false;
        }

        // No edit can change a VM's creation time.
        var isOtherAge = last.Marks?.CreatedAt is { } createdAt && marks.CreatedAt > createdAt;
        return last.GoneAt is null
            ? (isWatched && !isOtherAge) || last.Marks is null
            : last.Marks is null && (marks.Name ?? record.ListedName) == last.Name;
    }

    private static Succession Judge(VmidRecord record, GuestType type, GuestMarks marks)
    {
        var last = record.Last;
        if (last.Compare(type, marks) is MarkMatch.Different)
        {
            // Without a task or a gap in the list, an edit of the name and the network can explain the difference.
            var mayBeEdit =
                type == last.Type && marks.CreatedAt == last.Marks?.CreatedAt && record.SuccessorSince is null;
            return mayBeEdit ? Succession.Uncertain : Succession.Known;
        }

        if (last.Marks is not null)
        {
            return Succession.Uncertain;
        }

        return record.RestoredAt is null ? Succession.Known : Succession.Unchecked;
    }
}
