using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The cache mode of a VM's disk.</summary>
public enum DiskCache
{
    Default,
    None,
    Writethrough,
    Writeback,
    Directsync,
    Unsafe,
}

/// <summary>The options to change. Null leaves an option as it is.</summary>
internal sealed record DiskOptions(bool? Discard, DiskCache? Cache, bool? Backup, string? MountPath, bool? ReadOnly);

/// <summary>Works out a change to some options of a disk, which keeps all others.</summary>
internal static class DiskOptionChanges
{
    public const string UndoText = "restore the previous options";

    private const string DefaultCache = "default";

    /// <exception cref="WrongStateException">The request does not fit the disk, or changes nothing.</exception>
    public static DeviceChange Update(EditedGuest guest, string slot, DiskOptions request)
    {
        var disk = guest.GetVolume(slot, volume => volume.IsDataDisk, "disk");
        Validate(guest, disk, request);
        var cache = request.Cache is { } mode ? JsonNamingPolicy.SnakeCaseLower.ConvertName(mode.ToString()) : null;
        var path = request.MountPath;
        Row[] all =
        [
            new("discard", "Discard", disk.Options["discard"] == "on", request.Discard)
            {
                Stored = request.Discard is true ? "on" : null,
            },
            new("cache", "Cache", disk.Options["cache"] ?? DefaultCache, cache)
            {
                Stored = cache == DefaultCache ? null : cache,
            },
            new("backup", "Backup", disk.IsBackedUp, request.Backup) { Stored = request.Backup is true ? "1" : "0" },
            new("mount_path", "Mount path", disk.Options["mp"], path) { Option = "mp", Stored = path },
            new("read_only", "Read-only", disk.GetFlag("ro") is true, request.ReadOnly)
            {
                Option = "ro",
                Stored = request.ReadOnly is true ? "1" : null,
            },
        ];
        var rows = Array.FindAll(all, row => row.After is not null && !JsonNode.DeepEquals(row.Before, row.After));
        if (rows.Length == 0)
        {
            throw StateErrors.AlreadyDone($"{slot} of {guest.Name} already has these options.");
        }

        var value = rows.Aggregate(guest.Config[slot]!, (text, row) => PropertyText.With(text, row.Option, row.Stored));
        JsonObject undo = new(rows.Select(row => KeyValuePair.Create(row.Argument, row.Before))) { ["disk"] = slot };
        return new(
            slot,
            new Dictionary<string, string> { [slot] = value },
            new()
            {
                Summary = $"Change the options of {slot} of {guest.Name}.",
                Changes = [.. rows.Select(row => new Change(row.Label, Format(row.Before), Format(row.After)))],
                WarningDetails =
                [
                    .. rows.Select(row => FindWarning(disk, row)).OfType<PlanWarning>(),
                    .. guest.IsVm && rows is [{ Argument: "backup" }] ? [] : guest.WarnOfNextStart(),
                ],
                Undo = UndoText,
                Binds = [$"{slot}: {guest.Config[slot]}"],
                BindsOnlyState = true,
            }
        )
        {
            Previous = string.Join("; ", rows.Select(row => $"{row.Argument.Replace('_', ' ')}: {Format(row.Before)}")),
            Undo = UndoCall.Create("update_disk", guest.Handle, undo),
        };
    }

    private static void Validate(EditedGuest guest, GuestVolume disk, DiskOptions request)
    {
        (string Argument, bool IsInvalid, string Message)[] rules =
        [
            ("discard", !guest.IsVm && request.Discard is not null, "Only a VM's disk has a Discard option."),
            ("cache", !guest.IsVm && request.Cache is not null, "Only a VM's disk has a cache mode."),
            ("mount_path", !disk.IsMountPoint && request.MountPath is not null, $"{disk.Slot} has no mount path."),
            ("read_only", !disk.IsMountPoint && request.ReadOnly is not null, "Only a mount point can be read-only."),
            ("backup", disk.Slot == "rootfs" && request.Backup is false, "The root disk is always backed up."),
            ("backup", !disk.CanBeBackedUp && request.Backup is true, "Proxmox never backs up a bind mount."),
        ];
        if (Array.Find(rules, rule => rule.IsInvalid) is { Message: not null } broken)
        {
            throw new WrongStateException(broken.Message, broken.Argument);
        }

        if (request.MountPath is not null && request.MountPath != disk.Options["mp"])
        {
            DeviceChanges.ValidateMountPath(guest.Config, request.MountPath, isVm: false);
        }

        if (!guest.IsVm)
        {
            guest.RequireUnprotected($"change {disk.Slot}");
        }
    }

    private static PlanWarning? FindWarning(GuestVolume disk, Row row) =>
        (row.Option, row.Stored) switch
        {
            ("discard", "on") => PlanWarning.Note(
                "To return the space that is already free, run fstrim -a in the guest afterwards."
            ),
            ("cache", "unsafe") => PlanWarning.DataLoss(
                "The disk will ignore flushes, so a power failure can corrupt its file system."
            ),
            ("backup", "0") => $"New backups will not contain the data on {disk.Slot}.",
            ("mp", _) => $"Programs in the container will no longer find this data in {row.Before}.",
            ("ro", "1") => $"Programs in the container can no longer write to {disk.Slot}.",
            _ => null,
        };

    private static string? Format(JsonNode? value) =>
        value?.GetValueKind() switch
        {
            JsonValueKind.True => "on",
            JsonValueKind.False => "off",
            _ => value?.ToString(),
        };

    /// <summary>The values are those of the tool's argument.</summary>
    private sealed record Row(string Argument, string Label, JsonNode? Before, JsonNode? After)
    {
        public string Option { get; init; } = Argument;

        /// <summary>The option's new value in Proxmox. Null removes the option.</summary>
        public string? Stored { get; init; }
    }
}
