using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Searches the index for each reading of a message, and orders the matches by how well the message fits them.</summary>
internal sealed class CandidateRanker(CapabilityIndex index, ToolCatalogue catalog)
{
    private const int SearchLimit = 24;

    private readonly ConcurrentDictionary<Capability, CapabilityVocabulary> _vocabularies = new();

    /// <summary>Entries that the caller may not use are ranked too, so that a similar read is not taken for the answer.</summary>
    public List<Candidate> Rank(IEnumerable<MatchRequest> readings, bool byMeaning = false)
    {
        var candidates =
            from request in readings
            from match in index.Search(request.SearchText, IsUsable, SearchLimit, byMeaning)
            let candidate = Create(match, request, previous: null)
            where candidate.FitsReading && FitsGuestType(candidate)
            orderby candidate.Score descending
            select candidate;
        return [.. candidates.DistinctBy(c => (c.Capability.Kind, c.Capability.Id))];
    }

    /// <summary>Fills the arguments of a tool that is already chosen. Returns null if there is no such tool.</summary>
    /// <param name="tool">The tool's name.</param>
    /// <param name="request">The message.</param>
    /// <param name="previous">The read whose arguments apply unless the message replaces them.</param>
    public Candidate? Bind(string tool, MatchRequest request, Candidate? previous = null) =>
        index.Capabilities.FirstOrDefault(c => c.Kind is CapabilityKind.Tool && c.Id == tool) is { } capability
            ? Create(new(capability, 1), request, previous)
            : null;

    private static bool IsUsable(Capability entry) =>
        entry.Kind is not CapabilityKind.Tool || !ToolFacts.Get(entry.Id).Has(ToolTraits.NeedsApiKnowledge);

    // A tool whose name ends in _vm or _container takes only that type of guest.
    private static bool FitsGuestType(Candidate candidate) =>
        candidate.Arguments.Targets.FirstOrDefault(m => m.Guest is not null)?.Guest is not { } guest
        || !candidate.Capability.Id.EndsWith(
            guest.Type is GuestType.Vm ? "_container" : "_vm",
            StringComparison.Ordinal
        );

    private Candidate Create(CapabilityMatch match, MatchRequest request, Candidate? previous)
    {
        var tool = match.Capability.Kind is CapabilityKind.Tool ? catalog.Find(match.Capability.Id) : null;
        return new(match, _vocabularies.GetOrAdd(match.Capability, key => new(key)), tool, request, previous);
    }
}
