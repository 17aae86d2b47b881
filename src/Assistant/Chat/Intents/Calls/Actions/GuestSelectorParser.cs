using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Finds the group of guests that a bulk action applies to.</summary>
internal sealed class GuestSelectorParser(ActionClause clause)
{
    private TokenizedText Input => clause.Input;

    // Selects a group of guests: "everything on pico", "all vms tagged media", "the media pool". If only part of the
    // group is meant, the selector lists those guests by name.
    public JsonObject? Parse()
    {
        if (ParseGroup() is not var (selector, isMember))
        {
            return null;
        }

        // A bulk action runs in one cluster: that of its first name.
        var cluster = clause.Clusters.First(c => clause.Mentions is not [var first, ..] || c.Key == first.Cluster);
        var members = cluster.Guests.Where(g => !g.Missing && isMember(g)).ToList();
        var (type, status) = (ParseGuestType(), ParseStatus());
        var selected = members.FindAll(g =>
            (type is null || g.Type == type)
            && (status is null || g.Status == status)
            && clause.Excluded.All(m => m.Guest?.Vmid != g.Vmid)
        );
        if (selector is not null && selected.Count == members.Count)
        {
            return selector;
        }

        // A name that several guests share is ambiguous, so those guests are listed by ID.
        var byName = cluster.Guests.Where(g => !g.Missing).ToLookup(g => g.Name);
        JsonArray names = [.. selected.Select(g => byName[g.Name].Count() > 1 ? (JsonNode)g.Vmid : g.Name)];
        return names.Count == 0 ? null : new() { ["names"] = names };
    }

    /// <summary>The group of all guests has no selector of its own.</summary>
    private (JsonObject? Selector, Func<GuestView, bool> IsMember)? ParseGroup()
    {
        var groups = clause.Mentions.Where(m => m is { Guest: null, Node: null }).ToList();
        if (groups.Find(m => m.Tag is not null) is { Tag: { } tag } && !Input.HasAny("pool"))
        {
            return (new() { ["tag"] = tag }, g => g.Tags.Contains(tag, StringComparer.Ordinal));
        }

        if (groups.Find(m => m.Pool is not null) is { Pool: { } pool })
        {
            return (new() { ["pool"] = pool }, g => g.Pool == pool);
        }

        if (
            clause.Mentions is [{ Node: { } node, Guest: null }]
            && Input.HasAny("everything", "all", "every", "guests", "vms", "containers", "machines")
            && Input.HasAny("on", "of", "from", "in")
        )
        {
            return (new() { ["node"] = node.Name }, g => g.Node == node.Name);
        }

        var meansAll =
            clause is { Mentions.Count: 0, Clusters.Count: 1 }
            && Input.HasAny("all", "every", "everything")
            && (ParseStatus() is not null || Input.HasAny("vms", "containers", "lxcs"));
        return meansAll ? (null, g => !g.Template) : null;
    }

    private GuestType? ParseGuestType() =>
        (Input.HasAny("vms", "vm"), Input.HasAny("containers", "container", "lxcs")) switch
        {
            (true, false) => GuestType.Vm,
            (false, true) => GuestType.Container,
            _ => null,
        };

    // "Start all stopped containers", "shut down everything that is running".
    private GuestStatus? ParseStatus()
    {
        if (Input.HasAny("running"))
        {
            return GuestStatus.Running;
        }

        return Input.HasPhrase("stopped", "is off", "are off", "is down", "are down", "is offline", "are offline")
            ? GuestStatus.Stopped
            : null;
    }
}
