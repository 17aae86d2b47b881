using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The fix that the catalog of known errors offers for an alert.</summary>
internal sealed record KnownErrorFacts(OfferedFix? Offer)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FixCommand? Command { get; init; }

    /// <summary>The offer names its guest, so it is stored as <see cref="Alert.Offer"/>, which follows a rename.</summary>
    public static JsonElement? RemoveOffer(JsonElement? facts) =>
        facts is { ValueKind: JsonValueKind.Object } stored
        && JsonObject.Create(stored) is { } fields
        && fields["offer"] is not null
        && fields.Remove("offer")
            ? JsonElement.Parse(fields.ToJsonString())
            : facts;
}
