using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Compares a guest's configuration with the settings that were sent. Details name only keys, never values.</summary>
internal static class ConfigReadBacks
{
    /// <summary>Proxmox masks the password, and encodes the keys.</summary>
    private static readonly string[] OpaqueKeys = ["cipassword", "sshkeys"];

    /// <param name="guest">The guest's display name.</param>
    /// <param name="differing">The keys that do not have the requested value.</param>
    /// <param name="pending">The changed keys that wait for the next start, or null if that is unknown.</param>
    public static Verification Create(string guest, IReadOnlyList<string> differing, IReadOnlyList<string>? pending)
    {
        if (differing.Count > 0)
        {
            return Verification.Contradicted(
                $"the configuration of {guest} lacks the change to {string.Join(", ", differing)}"
            );
        }

        var saved = $"the configuration of {guest} has the change";
        return pending switch
        {
            null => Verification.Verified($"{saved}, but it may not apply until the next start"),
            [] => Verification.Verified(saved),
            _ => Verification.Verified($"{saved}, pending until the next start: {string.Join(", ", pending)}"),
        };
    }

    /// <summary>Returns the keys of a request to <see cref="ProxmoxClient.ConfigureGuestAsync"/> that did not arrive.</summary>
    public static IReadOnlyList<string> FindDiffering(
        IReadOnlyDictionary<string, string> sent,
        GuestConfig before,
        GuestConfig after
    ) =>
        [
            .. (sent.GetValueOrDefault("delete")?.Split(',') ?? []).Where(key => after[key] is not null),
            .. sent.Keys.Where(key => key != "delete" && !Matches(key, sent[key], before[key], after[key])),
        ];

    /// <summary>Proxmox adds to the volume's real size, which can differ from the configured one.</summary>
    public static Verification CheckGrown(string guest, string disk, GuestConfig before, GuestConfig after)
    {
        if (GetSizeGib(before, disk) is not { } oldSize || GetSizeGib(after, disk) is not { } size)
        {
            return Verification.NotConfirmed($"Proxmox reports no size for {disk} of {guest}");
        }

        return Verification.FromRead(size > oldSize, $"{disk} of {guest} has {Sizes.FormatExactGib(size)}");
    }

    private static double? GetSizeGib(GuestConfig config, string disk)
    {
        var size = config.Disks.GetValueOrDefault(disk)?["size"];
        return long.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes)
            ? bytes / (double)(1L << 30)
            : Sizes.ParseGib(size);
    }

    private static bool Matches(string key, string sent, string? before, string? actual)
    {
        if (actual is null)
        {
            return false;
        }

        if (GuestVolume.IsSlot(key))
        {
            return MatchesVolume(ParseVolume(sent), ParseVolume(before ?? ""), ParseVolume(actual));
        }

        if (OpaqueKeys.Contains(key, StringComparer.Ordinal))
        {
            return true;
        }

        // Proxmox reorders options, drops those that are off, and adds a MAC address as the value of the model.
        var wanted = PropertyString.Parse(sent, "");
        var found = PropertyString.Parse(actual, "");
        var removed = PropertyString
            .Parse(before ?? "", "")
            .Parts.Keys.Where(option => option is not ("hwaddr" or "type"));
        var hasBareValue =
            wanted[""] is not { } bare || found[""] == bare || found["current"] == bare || found[bare] is not null;
        return hasBareValue
            && wanted
                .Parts.Keys.Union(removed)
                .Where(option => option.Length > 0 && option != wanted[""])
                .All(option =>
                    string.Equals(wanted[option] ?? "0", found[option] ?? "0", StringComparison.OrdinalIgnoreCase)
                );

        GuestVolume ParseVolume(string value) => new(key, PropertyString.Parse(value, "volume"));
    }

    private static bool MatchesVolume(GuestVolume sent, GuestVolume before, GuestVolume actual)
    {
        // A new disk is requested as storage:size, and gets its volume name from Proxmox.
        if (
            sent.Source.Split(':') is [_, var name]
            && (name == "cloudinit" || name.All(c => c is '.' or >= '0' and <= '9'))
        )
        {
            return sent.Storage == actual.Storage;
        }

        // Proxmox fills in the size.
        return sent.Source == actual.Source
            && sent.Options.Parts.Keys.Union(before.Options.Parts.Keys)
                .Where(option => option is not ("volume" or "file" or "size"))
                .All(option => Normalize(sent.Options[option]) == Normalize(actual.Options[option]));

        static string Normalize(string? value) =>
            value switch
            {
                null or "off" or "no" or "false" => "0",
                "on" or "yes" or "true" => "1",
                _ => value,
            };
    }
}
