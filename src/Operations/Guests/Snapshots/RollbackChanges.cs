using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>What a rollback changes besides the data: Proxmox also replaces the guest's configuration with the snapshot's.</summary>
internal sealed record RollbackChanges(IReadOnlyList<Change> Rows, IReadOnlyList<PlanWarning> Warnings)
{
    /// <summary>A rollback keeps the notes. The others describe the snapshot, or are Proxmox's own records.</summary>
    private static readonly FrozenSet<string> IgnoredKeys = FrozenSet.Create(
        StringComparer.Ordinal,
        "description",
        "digest",
        "lock",
        "meta",
        "parent",
        "running-nets-host-mtu",
        "runningcpu",
        "runningmachine",
        "snapstate",
        "snaptime",
        "vmgenid",
        "vmstate"
    );

    public required IReadOnlyList<GuestNic> CurrentNics { get; init; }

    public required IReadOnlyList<GuestNic> SavedNics { get; init; }

    public static async Task<RollbackChanges> ReadAsync(
        GuestHandle handle,
        string snapshot,
        CancellationToken cancellationToken
    )
    {
        var current = await handle.ReadConfigAsync(cancellationToken);
        var saved = await handle.Client.GetSnapshotConfigAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            snapshot,
            cancellationToken
        );
        return Create(current, saved);
    }

    public static RollbackChanges Create(GuestConfig current, GuestConfig saved)
    {
        var rows =
            from key in current.Settings.Keys.Union(saved.Settings.Keys).Order(StringComparer.Ordinal)
            where !IgnoredKeys.Contains(key) && !key.StartsWith("unused", StringComparison.Ordinal)
            where current[key] != saved[key] && IsComparable(key, current[key], saved[key])
            select CreateRow(key, current[key], saved[key]);
        return new([.. rows], [.. WarnOfDisks(current, saved)])
        {
            CurrentNics = GuestNic.From(current.Settings),
            SavedNics = GuestNic.From(saved.Settings),
        };
    }

    /// <summary>Proxmox masks the password only in the current configuration, and can omit a snapshot's raw LXC settings.</summary>
    private static bool IsComparable(string key, string? current, string? saved) =>
        key switch
        {
            "cipassword" => current is null || saved is null,
            "lxc" => saved is not null,
            _ => true,
        };

    private static Change CreateRow(string key, string? before, string? after)
    {
        var name = GuestSettingText.GetName(key, before ?? after);
        var label =
            name is not null && (GuestVolume.IsSlot(key) || char.IsAsciiDigit(key[^1]))
                ? $"{name} {key}"
                : name ?? $"Option {key}";
        if (name is null && !$"{before}{after}".All(char.IsAsciiDigit))
        {
            // Settings such as args, env and cipassword can hold a secret.
            return new(label, before is null ? "none" : "current value", after is null ? "none" : "earlier value");
        }

        var (shownBefore, shownAfter) = (Describe(before), Describe(after));
        return shownBefore == shownAfter
            ? new(label, before, after) { IsUntrusted = true }
            : new(label, shownBefore, shownAfter)
            {
                IsUntrusted = $"{shownBefore}{shownAfter}".Contains('/', StringComparison.Ordinal),
            };

        string Describe(string? value) => value is null ? "none" : GuestSettingText.Summarize(key, value);
    }

    private static IEnumerable<PlanWarning> WarnOfDisks(GuestConfig current, GuestConfig saved)
    {
        var kept = GuestVolume.From(saved).Where(volume => volume.IsDisk).Select(volume => volume.Source).ToHashSet();
        foreach (var disk in GuestVolume.From(current).Where(volume => volume.IsDisk && !kept.Contains(volume.Source)))
        {
            var fate = disk.IsHostPath
                ? "Its data stays on the node."
                : "It becomes an unused disk, and keeps its data.";
            yield return $"The rollback detaches {disk.Slot}, which is not in the snapshot. {fate} Backups no longer include it.";
        }
    }
}
