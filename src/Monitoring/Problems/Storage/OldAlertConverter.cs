using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Derives the codes and facts of alerts from their text (data formats 1 to 3), and their references to guests (formats 1
/// to 5). The wordings are those of the releases that wrote them, and must not follow later changes.
/// </summary>
internal static partial class OldAlertConverter
{
    /// <summary>Returns an equal alert if it already has the current form.</summary>
    /// <param name="alert">The alert as the current type reads it.</param>
    /// <param name="stored">Its stored JSON.</param>
    public static Alert Convert(Alert alert, JsonElement stored)
    {
        // Formats 1 and 2 have neither a problem ID nor facts.
        var lacksFacts = alert.Facts is null && (!stored.TryGetProperty("problemId", out _) || IsGuestDisk(alert));
        var facts = lacksFacts && FindFacts(alert) is { } found ? AlertFacts.Write(found) : alert.Facts;
        var summary = alert.Mentions is null ? FindGuest(alert.Summary, alert) : alert.LiveSummary;
        return alert with
        {
            LiveSummary = summary,
            Offer = (AlertCondition.From(alert) with { LiveSummary = summary }).Offer,
            Evidence = AddKinds(alert.Evidence, stored),
            CauseKeys = alert.CauseKeys ?? FindCauseKeys(alert.Kind, alert.Evidence),
            Facts = KnownErrorFacts.RemoveOffer(AddNodeBoot(facts)),
        };
    }

    public static LiveText FindGuest(string text, IProblemSubject subject) =>
        LiveText.Import(text, LiveText.ForTarget(subject.Target, subject.Name));

    /// <summary>Returns the same list if the record was stored with the kinds of its evidence.</summary>
    public static IReadOnlyList<Evidence> AddKinds(IReadOnlyList<Evidence> evidence, JsonElement stored) =>
        evidence.Count == 0 || stored.GetProperty("evidence")[0].TryGetProperty("kind", out _)
            ? evidence
            : [.. evidence.Select(item => item with { Kind = GetKind(item) })];

    /// <summary>Returns null unless the evidence names the causes. The next evaluation then supplies the keys.</summary>
    private static List<string>? FindCauseKeys(string kind, IReadOnlyList<Evidence> evidence)
    {
        // The label of a service check's evidence is a name that a user chose.
        if (kind.StartsWith("service-", StringComparison.Ordinal))
        {
            return null;
        }

        List<string> keys =
        [
            .. from item in evidence
            where item.Label is "app" or "fan" or "temperature" or "watcher" or "silent watcher"
            let match = CauseName().Match(item.Value)
            where match.Success
            select match.Groups["name"].Value,
        ];
        return keys.Count == 0 ? null : keys;
    }

    private static EvidenceKind GetKind(Evidence item) =>
        item.Label switch
        {
            "cause" => EvidenceKind.Cause,
            "what to do" => EvidenceKind.Advice,
            "to free space" => EvidenceKind.FreeSpaceAdvice,
            "event" => EvidenceKind.Event,
            "last backup" => EvidenceKind.LastBackup,
            "state" => EvidenceKind.State,
            _ when item.Expected is "OK" => EvidenceKind.Failure,
            _ when item.Expected is not null && !item.Expected.Any(char.IsAsciiDigit) => EvidenceKind.Mismatch,
            _ => EvidenceKind.Fact,
        };

    private static bool IsGuestDisk(Alert alert) => alert is { Kind: "disk", Resource.Kind: ResourceKind.Guest };

    private static object? FindFacts(Alert alert)
    {
        var evidence = alert.Evidence;
        return alert.Kind switch
        {
            "guest-crashed" or "guest-flapping" => new
            {
                ProofOfCrash = Find("proof of a crash"),
                StartsOnBoot = Find("starts with its node") switch
                {
                    "yes" => true,
                    "no" => false,
                    _ => (bool?)null,
                },
                InterruptedBy = Find("interrupted by"),
            },
            "guest-paused" or "guest-io-error" or "guest-internal-error" => new { State = Find("state") },
            "node-silent" => new { HasStaleStatistics = Find("last statistics") is not null },
            "disk-health" or "pool-health" => new
            {
                Components = evidence.Select(item => new { Name = item.Label, State = item.Value }),
            },
            "service-down" or "service-unknown" or "service-certificate" => new
            {
                Checks = evidence.Select(item => new
                {
                    Name = item.Label,
                    Problem = item.Value,
                    CheckedAt = item.At,
                }),
            },
            "backup-failed" when alert.Resource.Kind is ResourceKind.Node => new { Tasks = FindJobTasks(evidence) },
            "backup-failed" when evidence is [{ At: { } startedAt } error, ..] => new
            {
                StartedAt = startedAt,
                Upid = Find("task"),
                Error = error.Value,
                Storage = Find("storage"),
            },
            "disk" when IsGuestDisk(alert) && evidence is [var usage, ..] => new ItemFacts([new(GetMountPoint(usage))]),
            _ => null,
        };

        string? Find(string label) => evidence.FirstOrDefault(item => item.Label == label)?.Value;
    }

    /// <summary>Each task was a pair: its error, then its ID.</summary>
    private static IEnumerable<object> FindJobTasks(IReadOnlyList<Evidence> evidence)
    {
        foreach (var pair in evidence.Chunk(2))
        {
            if (pair is [{ Label: "backup job", At: { } endedAt } error, var task])
            {
                yield return new
                {
                    Upid = task.Value,
                    StartedAt = task.At ?? endedAt,
                    EndedAt = endedAt,
                    Error = error.Value,
                };
            }
        }
    }

    private static string GetMountPoint(Evidence usage) =>
        usage.Label is "root file system used" ? "/" : UsedSuffix().Replace(usage.Label, "");

    private static JsonElement? AddNodeBoot(JsonElement? facts)
    {
        if (facts is not { ValueKind: JsonValueKind.Object } stored || JsonObject.Create(stored) is not { } fields)
        {
            return facts;
        }

        var isAfterNodeBoot = $"{fields["interruptedBy"]}".StartsWith("the boot of ", StringComparison.Ordinal);
        return isAfterNodeBoot && fields.TryAdd("isAfterNodeBoot", true) ? AlertFacts.Write(fields) : facts;
    }

    [GeneratedRegex("^(“(?<name>.+?)”|(?<name>.+?), since )")]
    private static partial Regex CauseName();

    [GeneratedRegex(" used$")]
    private static partial Regex UsedSuffix();
}
