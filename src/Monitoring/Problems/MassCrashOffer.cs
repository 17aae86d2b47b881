using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The button that starts the guests of a mass crash with one approval.</summary>
internal static class MassCrashOffer
{
    /// <summary>The limit of <c>bulk_guests</c>. More guests need a job of several such steps.</summary>
    private const int MaxGuestsPerStep = 100;

    /// <summary>Leaves out guests that keep crashing, and locked ones, for which the whole action would be refused.</summary>
    public static IReadOnlyList<ProposedCall> Create(IEnumerable<Alert> dependents, ClusterSnapshot? snapshot)
    {
        var guests = dependents
            .Where(alert => alert is { Kind: AlertKinds.GuestCrashed, IsOpen: true })
            .Select(alert => snapshot?.Guest(alert.Resource.Vmid ?? 0))
            .OfType<GuestView>()
            .Where(guest => guest is { Status: GuestStatus.Stopped, Lock: null, Missing: false })
            .OrderBy(guest => guest.Vmid)
            .Take(JobLimits.MaxTargets)
            .ToList();
        var title = $"Start {Plural.Format(guests.Count, "guest")}";
        var steps = guests.Chunk(MaxGuestsPerStep).Select(CreateArguments).ToList();
        return steps switch
        {
            [] => [],
            [var only] => [new("bulk_guests", only.ToJsonString(), title)],
            _ => [new("run_job", CreateJob(title, steps).ToJsonString(), title)],
        };
    }

    private static JsonObject CreateArguments(GuestView[] guests) =>
        new()
        {
            ["action"] = "start",
            ["selector"] = new JsonObject { ["names"] = new JsonArray([.. guests.Select(g => (JsonNode)g.Vmid)]) },
            ["stop_at_failure"] = false,
        };

    private static JsonObject CreateJob(string title, List<JsonObject> steps) =>
        new()
        {
            ["title"] = title,
            ["steps"] = new JsonArray([
                .. steps.Select(arguments => new JsonObject { ["tool"] = "bulk_guests", ["args"] = arguments }),
            ]),
        };
}
