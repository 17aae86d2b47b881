using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>The ID of a camera or smart home entity, which tools use, and its display name, which users use.</summary>
internal sealed record HomeEntityName(string Id, string Name)
{
    /// <summary>The Home Assistant domain, such as light, switch or cover.</summary>
    public string Domain => Id.Split('.')[0];
}

/// <summary>The cameras and smart home entities that a message can refer to.</summary>
internal sealed record HomeEntityNames(IReadOnlyList<HomeEntityName> Cameras, IReadOnlyList<HomeEntityName> Entities)
{
    private const int MaxNameWords = 5;

    public static HomeEntityNames None { get; } = new([], []);

    /// <summary>
    /// Finds the first entity that the message names, and the position of the name. Returns null if there is none, or
    /// if a cluster resource has the same name.
    /// </summary>
    public static (HomeEntityName Entity, Mention Position)? FindIn(
        TokenizedText input,
        IReadOnlyList<HomeEntityName> entities,
        IReadOnlyList<ClusterView> clusters
    )
    {
        if (entities.Count == 0)
        {
            return null;
        }

        var words = input.Words.Select(FuzzyMatcher.Normalize).ToList();
        var entitiesByName = new Dictionary<string, HomeEntityName>(StringComparer.Ordinal);
        foreach (var entity in entities)
        {
            _ =
                entitiesByName.TryAdd(FuzzyMatcher.Normalize(entity.Name), entity)
                | entitiesByName.TryAdd(FuzzyMatcher.Normalize(entity.Id), entity);
        }

        for (var index = 0; index < words.Count; index++)
        {
            for (var length = Math.Min(MaxNameWords, words.Count - index); length > 0; length--)
            {
                if (
                    !entitiesByName.TryGetValue(string.Concat(words.Skip(index).Take(length)), out var entity)
                    || words[index].Length == 0
                    // In "switch coffee machine on", the verb is not the start of the id switch.coffee_machine.
                    || words[index] is "switch" && !entity.Name.StartsWith("switch", StringComparison.OrdinalIgnoreCase)
                )
                {
                    continue;
                }

                return
                    clusters.Count > 0
                    && MentionFinder.FindAll(input, clusters).Any(m => m.At < index + length && index < m.At + m.Length)
                    ? null
                    : (entity, new(index, length, Exact: true, ""));
            }
        }

        return null;
    }
}
