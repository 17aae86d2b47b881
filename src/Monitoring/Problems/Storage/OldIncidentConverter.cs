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
        var converted = incident with
        {
            Evidence = [.. evidence.Except(alert?.Evidence ?? [])],
            HadGuestAgent = incident.HadGuestAgent ?? evidence.Any(item => item.Label is "guest agent"),
            EscalationReason = incident.EscalationReason ?? (hasNoFix ? EscalationReason.NoFix : null),
            Offers = incident.Offers ?? [],
            HasNeededOperator = alert?.SilencedUntil is not null && Read(stored).SilencedUntil is null,
        };
        return AddMentions(converted);
    }

    /// <summary>The texts of formats 1 to 5 do not refer to their guest. Returns an equal incident if there is no change.</summary>
    public static Incident AddMentions(Incident incident) =>
        incident.Mentions is null
            ? IncidentMentions.Import(
                incident with
                {
                    LiveSummary = OldAlertConverter.FindGuest(incident.Summary, incident),
                }
            )
            : incident;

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

    private static OldAttention Read(JsonElement stored) =>
        stored.Deserialize<OldAttention>(JsonSerializerOptions.Web)!;

    /// <summary><c>Quiet</c> means that the autonomy level set the silence.</summary>
    private sealed record OldAttention(
        string? AcknowledgedBy,
        string? AcknowledgeReason,
        DateTimeOffset? SilencedUntil,
        string? SilencedBy,
        string? SilenceReason,
        bool Quiet
    );
}
