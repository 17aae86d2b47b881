using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Keeps a recommendation's names, counts and fixes in step with its guests between two health checks.</summary>
internal static class RecommendationRenderer
{
    /// <summary>Ties the text of a new recommendation to the guests that it names, whichever check wrote it.</summary>
    /// <param name="recommendation">The result of a check.</param>
    /// <param name="snapshots">The cluster before and after the health check, during which a guest can be renamed.</param>
    public static Recommendation AddMentions(Recommendation recommendation, params ClusterSnapshot[] snapshots) =>
        MapTexts(recommendation, text =>
            GuestMentionFinder.Find(text.Text, (vmid, name) =>
                Array.Exists(snapshots, snapshot => snapshot.Guest(vmid)?.DisplayName == name)
            )
        );

    /// <summary>Returns the recommendation with the current names, and without the guests that are gone.</summary>
    public static Recommendation Render(Recommendation stored, GuestResolver guests)
    {
        var rendered = MapTexts(stored, text => text.Render(guests));
        if (!stored.IsOpen || guests.Cluster?.Unfiltered.View.Header.ObservedAt is null)
        {
            return rendered;
        }

        if (ResourceRef.Parse(stored.Target).Vmid is { } vmid && IsGone(vmid))
        {
            return rendered with { IsObsolete = true };
        }

        var gone = stored.Guests?.Vmids.Where(IsGone).ToHashSet();
        return gone is { Count: > 0 } ? RemoveGuests(rendered, gone) : rendered;

        // These are the guests that a health check and the Backups page leave out.
        bool IsGone(int id) => guests.Find(id) is not { Missing: false, Template: false };
    }

    public static bool Names(string? mentions, int vmid) =>
        TextMention.Parse(mentions).Any(mention => mention.Vmid == vmid);

    private static Recommendation MapTexts(Recommendation recommendation, Func<LiveText, LiveText> map)
    {
        return recommendation with
        {
            LiveSummary = map(recommendation.LiveSummary),
            Evidence = recommendation.Evidence.Render(item =>
                item with
                {
                    LiveLabel = map(item.LiveLabel),
                    LiveValue = map(item.LiveValue),
                }
            ),
            Proposal = recommendation.Proposal is { } proposal ? MapCall(proposal) : null,
            Proposals = recommendation.Proposals.Render(MapCall),
        };

        ProposedCall MapCall(ProposedCall call) => call with { LiveDescription = map(call.LiveDescription) };
    }

    private static Recommendation RemoveGuests(Recommendation merged, HashSet<int> gone)
    {
        var guests = new RecommendationGuests(merged.Guests!.Count - gone.Count, [.. merged.Guests.Vmids.Except(gone)]);
        var listed = merged
            .Evidence.Where(item => item.Label != AuditEvaluator.UnlistedLabel)
            .Where(item => !gone.Any(vmid => Names(item.LabelMentions, vmid)))
            .ToList();
        var subject = guests.Count == 0 ? null : AuditCheck.DescribeGuests(guests.Count);
        var fixes = merged.ListFixes().Select(fix => RemoveGuests(fix, gone)).OfType<ProposedCall>();
        return merged.WithFixes([.. fixes]) with
        {
            LiveSummary = AuditEvaluator.Summarize(merged.Title ?? merged.Kind, subject),
            Guests = guests,
            Evidence = AuditEvaluator.AddUnlisted(listed, guests.Count),
            // An ignored one also hides later guests, so a user must be able to restore it.
            IsObsolete = guests.Count == 0 && merged.State is not RecommendationState.Dismissed,
        };
    }

    /// <summary>Returns null for a fix that has no guest left.</summary>
    private static ProposedCall? RemoveGuests(ProposedCall fix, HashSet<int> gone)
    {
        var arguments = JsonNode.Parse(fix.Arguments)!;
        if (arguments["guests"] is not JsonArray vmids)
        {
            return IsGone(arguments["guest"]) ? null : fix;
        }

        vmids.RemoveAll(IsGone);
        return vmids.Count == 0 ? null : fix with { Arguments = arguments.ToJsonString() };

        bool IsGone(JsonNode? guest) => guest is JsonValue value && value.TryGetValue(out int id) && gone.Contains(id);
    }
}
