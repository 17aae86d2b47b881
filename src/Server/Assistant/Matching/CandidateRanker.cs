using System.Collections.Concurrent;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Search;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>Searches the index for each reading of a message, and orders the matches by how well the message fits them.</summary>
internal sealed class CandidateRanker(CapabilityIndex index, ToolCatalogue catalog)
{
    private const int SearchLimit = 16;

    private readonly ConcurrentDictionary<Capability, CapabilityVocabulary> _vocabularies = new();

    /// <summary>Entries that the caller may not use are ranked too, so that a similar read is not taken for the answer.</summary>
    public List<Candidate> RankByWords(IEnumerable<MatchRequest> readings, string? parsedTool = null) =>
        Order(
            readings.SelectMany(request =>
                CreateCandidates(request, index.SearchByWords(request.SearchText, _ => true, SearchLimit), parsedTool)
            )
        );

    /// <summary>Ranks by meaning too, unless that would wait for the embedding model.</summary>
    public async Task<List<Candidate>> RankAsync(IEnumerable<MatchRequest> readings, string? parsedTool)
    {
        if (!index.TryUseEmbeddings())
        {
            return RankByWords(readings, parsedTool);
        }

        var candidates = new List<Candidate>();
        foreach (var request in readings)
        {
            var matches = await index.SearchAsync(request.SearchText, _ => true, SearchLimit);
            candidates.AddRange(CreateCandidates(request, matches, parsedTool));
        }

        return Order(candidates);
    }

    /// <summary>Fills the arguments of a tool that is already chosen. Returns null if there is no such tool.</summary>
    /// <param name="tool">The tool's name.</param>
    /// <param name="request">The message.</param>
    /// <param name="previous">The read whose arguments apply unless the message replaces them.</param>
    public Candidate? Bind(string tool, MatchRequest request, Candidate? previous = null) =>
        index.Capabilities.FirstOrDefault(c => c.Kind is CapabilityKind.Tool && c.Id == tool) is { } capability
            ? new(new(capability, 1), GetVocabulary(capability), FindTool(capability), request, null, previous)
            : null;

    private static List<Candidate> Order(IEnumerable<Candidate> candidates) =>
        [.. candidates.OrderByDescending(c => c.Score).DistinctBy(c => (c.Capability.Kind, c.Capability.Id))];

    // A tool whose name ends in _vm or _container takes only that type of guest.
    private static bool FitsGuestType(Candidate candidate) =>
        candidate.Arguments.Targets.FirstOrDefault(m => m.Guest is not null)?.Guest is not { } guest
        || !candidate.Arguments.Values.ContainsKey("guest")
        || !candidate.Capability.Id.EndsWith(
            guest.Type is GuestType.Vm ? "_container" : "_vm",
            StringComparison.Ordinal
        );

    private IEnumerable<Candidate> CreateCandidates(
        MatchRequest request,
        IEnumerable<CapabilityMatch> matches,
        string? parsedTool
    ) =>
        matches
            .Select(match => new Candidate(
                match,
                GetVocabulary(match.Capability),
                FindTool(match.Capability),
                request,
                parsedTool
            ))
            .Where(candidate => candidate.FitsReading && FitsGuestType(candidate) && !candidate.MayHaveWrongTarget);

    private CapabilityVocabulary GetVocabulary(Capability capability) =>
        _vocabularies.GetOrAdd(capability, key => new(key));

    private Tool? FindTool(Capability capability) =>
        capability.Kind is CapabilityKind.Tool ? catalog.Find(capability.Id) : null;
}
