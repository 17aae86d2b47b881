using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Where the texts of an incident refer to guests.</summary>
public sealed record IncidentMentions(
    string? Summary = null,
    string? Blocked = null,
    string? LikelyCause = null,
    string? NextStep = null
)
{
    /// <summary>
    /// Adds the references of the texts that a change has set. Most come from the safety gate, the diagnosis or a tool,
    /// which write plain strings.
    /// </summary>
    internal static Incident Update(Incident before, Incident after, LiveCluster? cluster)
    {
        var kept = after.Mentions is not { } mentions
            ? null
            : mentions with
            {
                Blocked = after.Blocked == before.Blocked ? mentions.Blocked : null,
                LikelyCause = after.LikelyCause == before.LikelyCause ? mentions.LikelyCause : null,
                NextStep = after.NextStep == before.NextStep ? mentions.NextStep : null,
            };
        return Import(after with { Mentions = kept }, cluster);
    }

    internal static Incident Import(Incident incident, LiveCluster? cluster = null) =>
        Map(incident, text => text.Mentions is null ? LiveText.Import(text.Text, incident.LiveSummary, cluster) : text);

    /// <summary>Returns the incident with each of its texts replaced. It is equal if no text changes.</summary>
    internal static Incident Map(Incident incident, Func<LiveText, LiveText> map)
    {
        var summary = map(incident.LiveSummary);
        var blocked = MapText(incident.Blocked, incident.Mentions?.Blocked);
        var cause = MapText(incident.LikelyCause, incident.Mentions?.LikelyCause);
        var nextStep = MapText(incident.NextStep, incident.Mentions?.NextStep);
        var mapped = new IncidentMentions(summary.Mentions, blocked?.Mentions, cause?.Mentions, nextStep?.Mentions);
        return incident with
        {
            Summary = summary.Text,
            Blocked = blocked?.Text,
            LikelyCause = cause?.Text,
            NextStep = nextStep?.Text,
            Mentions = mapped == new IncidentMentions() ? null : mapped,
            BlockedParts = incident.BlockedParts?.Render(part => part with { LiveText = map(part.LiveText) }),
            Proposal = incident.Proposal is { } proposal ? MapCall(proposal) : null,
            Offers = incident.Offers.Render(MapCall),
        };

        LiveText? MapText(string? text, string? mentions) =>
            text is null ? default(LiveText?) : map(new(text, mentions));

        ProposedCall MapCall(ProposedCall call) => call with { LiveDescription = map(call.LiveDescription) };
    }
}
