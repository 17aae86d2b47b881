using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Coverage;

/// <summary>Determines which names and values of a message the tool calls of an interpretation use.</summary>
internal sealed class NameUsage(Intent.ToolCalls calls, Utterance message, HomeEntityNames homeNames)
{
    private readonly HashSet<string> _values = [.. calls.Requests.SelectMany(c => GetValues(c.Arguments))];

    /// <summary>Whether the word is an argument value, such as the name of a new snapshot.</summary>
    public bool IsValue(string word)
    {
        // A snapshot name has dashes in place of other punctuation, and a letter before a leading digit.
        var normalized = FuzzyMatcher.Normalize(word);
        return _values.Any(value =>
            FuzzyMatcher.Normalize(value) is var other && (other == normalized || other == $"s{normalized}")
        );
    }

    /// <summary>Whether the word is part of a search text or of the name of a door, camera or device.</summary>
    public bool IsPartOfValue(string word) => _values.Any(value => SplitName(value).Contains(word));

    /// <summary>Whether the word is part of the name of a smart home device that a call refers to.</summary>
    public bool IsDeviceName(string word) =>
        homeNames
            .Entities.Concat(homeNames.Cameras)
            .Any(device =>
                SplitName(device.Name).Contains(word)
                && (_values.Contains(device.Id) || _values.Contains(device.Name) || ReadsDomain(device.Domain))
            );

    public bool IsTarget(Mention name) =>
        name.Guest is { } guest
        && calls.Requests.Any(c => c.Arguments["guest"]?.ToString() is { } value && HasNameOrId(guest, value));

    public bool IsUsed(Mention name)
    {
        if (calls.Parts.Count > 0)
        {
            return calls.Parts.Any(part => new NameUsage(part, message, homeNames).IsUsed(name));
        }

        string?[] references =
        [
            name.Called,
            name.Tag,
            name.Pool,
            name.Guest is null ? null : $"{name.Guest.Vmid}",
            name.Guest is null ? null : ResourceRef.Guest(name.Guest.Vmid),
            name.Node is null ? null : ResourceRef.Node(name.Node.Name),
            name.Storage is null ? null : ResourceRef.Storage(name.Storage.Id),
        ];
        if (references.OfType<string>().Any(r => _values.Contains(r) || calls.Focus.UsedNames.Contains(r)))
        {
            return true;
        }

        return IsLocation(name) || (calls.Action is null ? IsAnswered(name) : DescribesSelection(name));
    }

    private bool ReadsDomain(string domain) =>
        calls.Requests[0].Tool switch
        {
            "get_thermostat_status" => domain is "climate",
            "get_lock_status" => domain is "lock",
            _ => false,
        };

    // "Restart jellyfin on atlas" is accounted for only if jellyfin is on atlas.
    private bool IsLocation(Mention name) =>
        name.Node is { } node
        && calls.Target?.Guest is not null
        && calls.OtherTargets.Prepend(calls.Target).All(m => m.Guest?.Node == node.Name)
        && FollowsPreposition(name);

    // "Is gitea on hermes?" asks where; "how are gitea and hermes?" asks about both.
    private bool FollowsPreposition(Mention name) =>
        name.Node is not null
        && message.Tokenized.Words.Take(name.At).LastOrDefault(w => w is not ("node" or "host" or "the"))
            is "on"
                or "from"
                or "in"
                or "to"
                or "of";

    private bool IsAnswered(Mention name) =>
        calls.Target?.Called == name.Called
        // "On the same node as jellyfin" is about the node.
        || name.Guest is not null && calls.Target is { Node: not null, Length: > 0 } sameNode && sameNode.At == name.At
        || calls.Requests[0].Tool switch
        {
            "get_guest_status" => FollowsPreposition(name) && calls.Topic is Topic.Status or Topic.Place,
            "get_guest_config" => name.Storage is not null && calls.Topic is Topic.Disk,
            "get_storage" => FollowsPreposition(name),
            "get_zfs_pools" => name.Storage?.Type is "zfspool",
            "get_replication" or "get_events" => FollowsPreposition(name) && calls.Target?.Guest is not null,
            _ => false,
        };

    // A bulk action that lists its guests accounts for a node, tag or pool that all of them share.
    private bool DescribesSelection(Mention name)
    {
        if (calls.Requests is not [{ Tool: "bulk_guests" } bulk] || bulk.Arguments["selector"]?["names"] is null)
        {
            return false;
        }

        return message
            .Clusters.SelectMany(c => c.Guests)
            .Where(g => !g.Missing && (_values.Contains(g.Name) || _values.Contains($"{g.Vmid}")))
            .All(g =>
                g.Node == name.Node?.Name
                || name.Tag is { } tag && g.Tags.Contains(tag)
                || name.Pool is { } pool && g.Pool == pool
            );
    }

    private static bool HasNameOrId(GuestView guest, string value) => value == guest.Name || value == $"{guest.Vmid}";

    private static string[] SplitName(string name) => name.ToLowerInvariant().Split(' ', '_');

    private static IEnumerable<string> GetValues(JsonNode? node) =>
        node switch
        {
            JsonObject arguments => arguments.SelectMany(a => GetValues(a.Value)),
            JsonArray items => items.SelectMany(GetValues),
            null => [],
            _ => [node.ToString()],
        };
}
