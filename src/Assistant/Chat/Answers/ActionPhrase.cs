using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Describes a call to the user who requested it, with its tool's phrase.</summary>
internal static class ActionPhrase
{
    /// <summary>Returns the call in the imperative: "reboot jellyfin (110)".</summary>
    /// <param name="call">The call to describe.</param>
    /// <param name="target">The guest that the call acts on, if it is known. Supplies its name and ID.</param>
    /// <param name="showCurrentValues">Whether a settings change also names the values of <paramref name="target"/>.</param>
    public static string Create(ToolCallRequest call, GuestView? target = null, bool showCurrentValues = false)
    {
        var guest = target?.Name ?? $"{call.Arguments["guest"]}";
        var values = new ActionValues(call.Arguments, target is null ? [] : [ActionTarget.FromGuest(target)])
        {
            IsOwn = true,
            GetChanges = () => DescribeChanges(call.Arguments, guest, showCurrentValues ? target : null),
        };
        return ActionPhrases.Create(call.Tool, values);
    }

    private static string? DescribeChanges(JsonObject arguments, string guest, GuestView? current)
    {
        var changes = arguments
            .Where(a => a.Key is not ("guest" or "cluster" or Safety.ReverseCall.RunArgument) && a.Value is not null)
            .Select((a, i) => $"{(i == 0 ? $"{guest}'s" : "its")} {DescribeSetting(a.Key, a.Value!, current)}")
            .ToList();
        return changes.Count == 0 ? null : DisplayFormat.List(changes);
    }

    private static string DescribeSetting(string key, JsonNode value, GuestView? current) =>
        key switch
        {
            "memory_mib" => $"memory {DescribeSizeChange(current?.MaxMemory >> 20, value)}",
            "balloon_mib" => $"minimum memory {DescribeSizeChange(null, value)}",
            // The CPU count of a VM is cores times sockets, so it is not the current value of this setting.
            "cores" when current is { Type: GuestType.Container, MaxCpu: { } cores } => string.Create(
                CultureInfo.InvariantCulture,
                $"cores from {cores} to {value}"
            ),
            "onboot" => $"“Start at boot” setting to {(value.ToString() is "true" ? "on" : "off")}",
            "tags" when value is JsonArray tags =>
                $"tags to {DisplayFormat.List(tags.Select(t => $"{t}"), tags.Count)}",
            "description" => "description",
            "unset" when value is JsonArray settings =>
                $"{DisplayFormat.List(settings.Select(s => $"{s}".Replace("_mib", "", StringComparison.Ordinal)), settings.Count)} to the default",
            _ => $"{key.Replace('_', ' ')} to {value}",
        };

    // Sizes are exact, because the user confirms them: "from 8 to 12 GiB", "from 512 MiB to 2 GiB".
    private static string DescribeSizeChange(long? currentMib, JsonNode value)
    {
        if (!long.TryParse(value.ToString(), CultureInfo.InvariantCulture, out var newMib))
        {
            return $"to {value} MiB";
        }

        if (currentMib is not { } oldMib)
        {
            return $"to {Sizes.FormatMib(newMib)}";
        }

        var (before, after) = Sizes.FormatMibChange(oldMib, newMib);
        return $"from {before} to {after}";
    }
}
