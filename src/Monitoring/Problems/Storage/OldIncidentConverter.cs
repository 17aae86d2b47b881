using System.Text.Json;

namespace Jarvis.Monitoring.Problems;

/// <summary>Converts the incidents of data formats 1 to 4, which repeat their alert's acknowledgement, silence and evidence.</summary>
internal static class OldIncidentConverter
{
    /// <summary>Formats 1 and 2 do not say who set a silence.</summary>
    private const string UnknownUser = "an operator";

    public static bool IsOld(JsonElement stored) => stored.TryGetProperty("quiet", out _);

    /// <param name="incident">The incident as the current type reads it.</param>
    /// <param name="stored">Its stored JSON.</param>
    /// <param name="alert">Its converted primary alert, or null if that has expired.</param>
    public static Incident Convert(Incident incident, JsonElement stored, Alert? alert)
    {
        var evidence = OldAlertConverter.AddKinds(incident.Evidence, stored);
        var hasNoFix = incident.Blocked is "Jarvis has no automatic fix for this problem.";
        return incident with
        {
            Evidence = [.. evidence.Except(alert?.Evidence ?? [])],
            CauseKeys = incident.CauseKeys ?? OldAlertConverter.FindCauseKeys(incident.Kind, evidence),
            HadGuestAgent = incident.HadGuestAgent ?? evidence.Any(item => item.Label is "guest agent"),
            EscalationReason = incident.EscalationReason ?? (hasNoFix ? EscalationReason.NoFix : null),
            Offers = incident.Offers ?? [],
            HasNeededOperator = alert?.SilencedUntil is not null && Read(stored).SilencedUntil is null,
        };
    }

    /// <summary>Returns the alert with the acknowledgement and silence that a user gave its incident.</summary>
    public static Alert MoveAttention(JsonElement stored, Alert alert)
    {
        var old = Read(stored);
        if (old.AcknowledgedBy is not null)
        {
            alert = alert with { AcknowledgedBy = old.AcknowledgedBy, AcknowledgeReason = old.AcknowledgeReason };
        }

        return old is { SilencedUntil: not null, Quiet: false }
            ? alert with
            {
                SilencedUntil = old.SilencedUntil,
                SilencedBy = old.SilencedBy ?? UnknownUser,
                SilenceReason = old.SilenceReason,
            }
            : alert;
    }

    private static Attention Read(JsonElement stored) => stored.Deserialize<Attention>(JsonSerializerOptions.Web)!;

    /// <summary><c>Quiet</c> means that the autonomy level set the silence.</summary>
    private sealed record Attention(
        string? AcknowledgedBy,
        string? AcknowledgeReason,
        DateTimeOffset? SilencedUntil,
        string? SilencedBy,
        string? SilenceReason,
        bool Quiet
    );
}
