using System.Text.Json.Nodes;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Reads the guests, nodes, storages, tags and pools of a message. Use one instance per tool.</summary>
/// <param name="request">The message.</param>
/// <param name="used">The indexes of the tokens that are already arguments. The words around a name are added.</param>
internal sealed class TargetReader(MatchRequest request, HashSet<int> used)
{
    private const string Exclude = "exclude";

    /// <summary>The names that became arguments.</summary>
    public List<Mention> Targets { get; } = [];

    public List<ArgumentBinding> Bindings { get; } = [];

    public static bool IsDestination(ToolParameter parameter) => parameter.Words is ["target", _, ..];

    /// <summary>Takes only a name that has one meaning, as a change requires.</summary>
    public JsonNode? FindUnambiguous(ToolParameter parameter)
    {
        var matches = request
            .Mentions.Where(m => m.Or.Count == 0 && !Targets.Contains(m))
            .Where(m => !IsDestination(parameter) || IsAfterTo(m))
            .Where(m => parameter.Words[^1] is not "except" || request.IsNegated(m))
            .Select(m => (Mention: m, Value: ToValue(parameter, m)))
            .Where(m => m.Value is not null)
            .Take(parameter.IsList ? int.MaxValue : 1)
            .ToList();
        Targets.AddRange(matches.Select(m => m.Mention));
        return parameter.IsList && matches.Count > 0
            ? new JsonArray([.. matches.Select(m => m.Value)])
            : matches.FirstOrDefault().Value;
    }

    /// <summary>Binds every name that fits, in each of its meanings, and returns the first value.</summary>
    public JsonNode? FindAll(ToolParameter parameter)
    {
        if (parameter.Name is Exclude)
        {
            return FindExcluded();
        }

        var matches = (
            from name in ListFreeNames()
            from meaning in ListMeanings(parameter, name)
            let value = ToValue(parameter, meaning) ?? FindNodeOfNeighbor(parameter, meaning)
            where value is not null
            select (Name: name, Binding: new ArgumentBinding(parameter.Name, value!, meaning))
        ).ToList();
        if (matches.Count == 0)
        {
            return null;
        }

        // In "the CPU of web on pve1", the node only says where the guest is.
        var first = matches[0].Name;
        var locations =
            parameter.Kind is ParameterKind.Resource && first.Node is null
                ? ListFreeNames().Where(request.IsLocation).ToList()
                : [];
        matches.RemoveAll(m => locations.Contains(m.Name));
        var names = matches.Select(m => m.Name).Distinct().ToList();
        Targets.AddRange(first.Guest is null ? names.Concat(locations) : names);
        Bindings.AddRange(matches.Select(m => m.Binding));
        // In "on node pve1", the noun does not ask for a list of nodes.
        var labels = request
            .Find("match.name-label")
            .Where(m => request.Tokens.Take(m.Start..m.End).Any(token => names.Contains(token.Name!)));
        used.UnionWith(labels.SelectMany(label => label.Marked));
        return matches[0].Binding.Value.DeepClone();
    }

    /// <summary>Returns the selector of a question about many guests, such as <c>*</c> or <c>node:pve1</c>.</summary>
    public JsonNode? FindSelector()
    {
        if (!request.Matches("match.many-guests"))
        {
            return null;
        }

        var groups = ListFreeNames()
            .Where(name => name.Guest is null && name.Storage is null)
            .DistinctBy(name => name.Node is null)
            .ToList();
        Targets.AddRange(groups);
        return groups.Count == 0 ? "*" : string.Join(' ', groups.Select(FormatSelector));
    }

    /// <summary>Returns the memory of the guest in "would db fit on pve2?", in MiB.</summary>
    public JsonNode? FindMemoryOfGuest()
    {
        if (ListFreeNames().FirstOrDefault(name => name.Guest?.MaxMemory is not null) is not { } guest)
        {
            return null;
        }

        Targets.Add(guest);
        return guest.Guest!.MaxMemory!.Value >> 20;
    }

    private IEnumerable<Mention> ListFreeNames() =>
        request.Mentions.Where(name => !Targets.Contains(name) && !request.IsNegated(name));

    private JsonNode? FindExcluded()
    {
        var negated = request.Mentions.Where(request.IsNegated);
        if (negated.FirstOrDefault(m => (m.Node?.Name ?? m.Tag ?? m.Pool) is not null) is not { } name)
        {
            return null;
        }

        Targets.Add(name);
        used.UnionWith(request.Mark("match.negated-name"));
        return name.Node?.Name ?? name.Tag ?? name.Pool;
    }

    /// <summary>A name can exist in several clusters, and the name of a local storage on several nodes.</summary>
    private IEnumerable<Mention> ListMeanings(ToolParameter parameter, Mention name)
    {
        var meanings = request.ListMeanings(name);
        if (parameter.Kind is not ParameterKind.Resource || name.Guest is not null || name.Storage is null)
        {
            return meanings;
        }

        var nodes = request.Mentions.Where(request.IsLocation).Select(m => m.Node!.Name).ToList();
        return from meaning in meanings.DistinctBy(m => m.Cluster)
            from storage in request.Message.Clusters.First(c => c.Key == meaning.Cluster).Storages
            where !storage.Missing && storage.Name == name.Storage.Name
            where storage.Node is null || nodes.Count == 0 || nodes.Contains(storage.Node)
            select meaning with
            {
                Storage = storage,
            };
    }

    // "On the same node as web".
    private JsonNode? FindNodeOfNeighbor(ToolParameter parameter, Mention name) =>
        parameter.Kind is ParameterKind.Node && name.Guest is { } guest && request.Matches("match.same-node")
            ? guest.Node
            : null;

    private bool IsAfterTo(Mention mention) =>
        request.Message.Tokenized.FindPreposition(mention.At) is "to" or "onto"
        || request.Mentions.Any(m => m.Guest is not null);

    private bool IsPool(Mention name) =>
        name.Pool is not null && (name.Tag is null || request.Message.Tokenized.HasAny("pool"));

    private string FormatSelector(Mention group) =>
        group switch
        {
            { Node: { } node } => $"node:{node.Name}",
            _ => IsPool(group) ? $"pool:{group.Pool}" : $"tag:{group.Tag}",
        };

    private JsonNode? ToValue(ToolParameter parameter, Mention mention) =>
        (parameter.Kind, mention) switch
        {
            (ParameterKind.Guest, { Guest: { } guest }) when parameter.Type is "integer" => guest.Vmid,
            (ParameterKind.Guest, { Guest: not null }) => TargetArguments.ForGuest(mention, request.Message.Clusters)[
                "guest"
            ]!.DeepClone(),
            (ParameterKind.Node, _) => mention.Node?.Name,
            (ParameterKind.Storage, _) => mention.Storage?.Name,
            (ParameterKind.Resource, _) => (
                mention.Guest?.Ref ?? mention.Node?.Ref ?? mention.Storage?.Ref
            )?.ToString(),
            _ when parameter.Name is "tag" && !IsPool(mention) => mention.Tag,
            _ when parameter is { Name: "search", Facts.Format: ValueFormat.Strict } => mention.Called,
            _ when parameter.Name is "pool" => mention.Pool,
            _ => null,
        };
}
