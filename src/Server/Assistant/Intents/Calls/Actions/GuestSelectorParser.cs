using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls.Actions;

/// <summary>Finds the group of guests that a bulk action applies to.</summary>
internal sealed class GuestSelectorParser(
    TokenizedText input,
    IReadOnlyList<Mention> mentions,
    IReadOnlyList<ClusterView> clusters
)
{
    // Selects a group of guests: "everything on pico", "all vms tagged media", "the media pool". If only part of the
    // group is meant, the selector lists those guests by name.
    public JsonObject? Parse(IReadOnlyList<Mention> excluded)
    {
        if (ParseGroup() is not { } criterion)
        {
            return null;
        }

        // A bulk action runs in one cluster: that of its first name.
        var guests = clusters
            .Where(c => mentions.Count == 0 || c.Key == mentions[0].Cluster)
            .SelectMany(c => c.Guests)
            .Where(g => !g.Missing && criterion.Matches(g))
            .ToList();
        var type = ParseGuestType();
        var state = ParseStatus();
        var selected = guests
            .Where(g =>
                (type is null || g.Type == type)
                && (state is null || g.Status == state)
                && excluded.All(m => m.Guest?.Vmid != g.Vmid)
            )
            .ToList();
        if (selected.Count == 0 && (criterion.Key.Length == 0 || state is not null || guests.Count > 0))
        {
            return null;
        }

        if (criterion.Key.Length > 0 && (selected.Count == 0 || selected.Count == guests.Count))
        {
            return new() { [criterion.Key] = criterion.Value };
        }

        // A name that several guests share is ambiguous, so those guests are listed by ID.
        var duplicateNames = guests
            .GroupBy(g => g.Name, StringComparer.Ordinal)
            .Where(g => g.Skip(1).Any())
            .Select(g => g.Key)
            .ToHashSet(StringComparer.Ordinal);
        return new()
        {
            ["names"] = new JsonArray([
                .. selected.Select(g => duplicateNames.Contains(g.Name) ? (JsonNode)g.Vmid : g.Name),
            ]),
        };
    }

    private GuestType? ParseGuestType()
    {
        if (input.HasAny("vms", "vm") && !input.HasAny("containers"))
        {
            return GuestType.Vm;
        }

        return input.HasAny("containers", "container", "lxcs") && !input.HasAny("vms") ? GuestType.Container : null;
    }

    private (string Key, string Value, Func<GuestView, bool> Matches)? ParseGroup()
    {
        if (
            mentions.FirstOrDefault(m => m.Tag is not null && m.Guest is null && m.Node is null) is { Tag: { } tag }
            && !input.HasAny("pool")
        )
        {
            return ("tag", tag, g => g.Tags.Contains(tag, StringComparer.Ordinal));
        }

        if (mentions.FirstOrDefault(m => m.Pool is not null && m.Guest is null && m.Node is null) is { Pool: { } pool })
        {
            return ("pool", pool, g => g.Pool == pool);
        }

        if (
            mentions is [{ Node: { } node, Guest: null }]
            && input.HasAny("everything", "all", "every", "guests", "vms", "containers", "machines")
            && input.HasAny("on", "of", "from", "in")
        )
        {
            return ("node", node.Name, g => g.Node == node.Name);
        }

        if (
            mentions.Count == 0
            && clusters.Count == 1
            && input.HasAny("all", "every", "everything")
            && (ParseStatus() is not null || input.HasAny("vms", "containers", "lxcs"))
        )
        {
            return ("", "", g => !g.Template);
        }

        return null;
    }

    // "Start all stopped containers", "shut down everything that is running".
    private GuestStatus? ParseStatus()
    {
        if (input.HasAny("running"))
        {
            return GuestStatus.Running;
        }

        if (
            input.HasAny("stopped")
            || input.HasPhrase("is off", "are off", "is down", "are down", "is offline", "are offline")
        )
        {
            return GuestStatus.Stopped;
        }

        return null;
    }
}
