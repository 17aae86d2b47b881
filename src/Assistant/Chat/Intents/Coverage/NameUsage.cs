using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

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

    /// <summary>Whether the word is part of the name of a smart home device that a call refers to.</summary>
    public bool IsDeviceName(string word) =>
        homeNames
            .Entities.Concat(homeNames.Cameras)
            .Any(device =>
                SplitName(device.Name).Contains(word) && (_values.Contains(device.Id) || _values.Contains(device.Name))
            );

    public bool IsTarget(Mention name) =>
        name.Guest is { } guest
        && calls.Requests.Any(c => c.Arguments["guest"]?.ToString() is { } value && HasNameOrId(guest, value));

    public bool IsUsed(Mention name)
    {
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
        if (references.OfType<string>().Any(_values.Contains))
        {
            return true;
        }

        return IsLocation(name)
            || (calls.Action is null ? calls.Target?.Called == name.Called : DescribesSelection(name));
    }

    // "Restart jellyfin on atlas" is accounted for only if jellyfin is on atlas.
    private bool IsLocation(Mention name) =>
        name.Node is { } node
        && calls.Target?.Guest is not null
        && calls.OtherTargets.Prepend(calls.Target).All(m => m.Guest?.Node == node.Name)
        && message.Tokenized.FindPreposition(name.At) is "on" or "from" or "in" or "to" or "of";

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
