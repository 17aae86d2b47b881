using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the configuration of a guest.</summary>
internal sealed class GuestConfigFormatter(Intent.ToolCalls intent)
{
    public string DescribeConfig(JsonElement result)
    {
        var name = result.ReadString("name");
        var settings = GetSettings(result);
        var disks = GetDisks(result);
        if (intent.Topic is Topic.Disk)
        {
            return disks.Count == 0
                ? $"{name} has no disks."
                : $"{name} has {DisplayFormat.Pluralize(disks.Count, "disk")}: "
                    + $"{DisplayFormat.List(disks.Select(d => $"{d.Slot}, {FormatDiskSize(d)} on {d.Storage ?? d.Source}"))}.";
        }

        string? GetSetting(string key) => settings.GetValueOrDefault(key);
        var sockets = GetSetting("sockets") is { } socketCount and not "1" ? $" in {socketCount} sockets" : "";
        var cores = GetSetting("cores") switch
        {
            { } coreCount => $"{coreCount} cores{sockets}",
            // Only a container has a rootfs. Without a limit it may use every core, whereas a VM defaults to one.
            null => settings.ContainsKey("rootfs") ? "as many cores as its node" : $"1 core{sockets}",
        };
        var memory =
            GetSetting("memory") is { } m
            && double.TryParse(m, NumberStyles.Integer, CultureInfo.InvariantCulture, out var mib)
                ? Sizes.Format(mib * 1048576)
                : "default";
        var nets = settings
            .Where(s => s.Key.StartsWith("net", StringComparison.Ordinal))
            .Select(s =>
                s.Value.Split(',').FirstOrDefault(p => p.StartsWith("bridge=", StringComparison.Ordinal))?[7..]
            )
            .OfType<string>()
            .ToList();
        return $"{name} has {cores}, {memory} of memory and "
            + $"{DisplayFormat.List(disks.Select(d => $"{d.Slot} of {FormatDiskSize(d)}"))}{(nets.Count > 0 ? $", on {DisplayFormat.List(nets)}" : "")}. "
            + $"{(GetSetting("onboot") is "1" ? "It starts at boot" : "It does not start at boot")}"
            + $"{(GetSetting("boot") is { } boot ? $" (boot: {boot})" : "")}."
            + (GetSetting("tags") is { } tags ? $" Tags: {tags.Replace(';', ' ')}." : "");

        static string FormatDiskSize(GuestVolume disk) =>
            disk.Size switch
            {
                [.. var amount, var unit and ('K' or 'M' or 'G' or 'T')] => $"{amount} {unit}iB",
                // A size without a unit is in bytes.
                var size when long.TryParse(size, CultureInfo.InvariantCulture, out var bytes) => Sizes.Format(bytes),
                _ => "an unknown size",
            };
    }

    /// <summary>Returns the disk entries of a guest configuration, ordered by key.</summary>
    public static IReadOnlyList<GuestVolume> GetDisks(JsonElement settings) =>
        [.. GuestVolume.From(GetSettings(settings)).Where(volume => volume.IsDataDisk)];

    private static Dictionary<string, string> GetSettings(JsonElement settings) =>
        settings.ReadElement("settings") is { } part
            ? part.EnumerateObject().ToDictionary(p => p.Name, p => p.Value.ToString(), StringComparer.Ordinal)
            : [];
}
