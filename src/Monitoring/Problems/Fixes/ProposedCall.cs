using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

/// <summary>A tool call with its JSON arguments and a description in the imperative.</summary>
public sealed record ProposedCall(string Tool, string Arguments, string Description)
{
    internal ProposedCall(string tool, string arguments, LiveText description)
        : this(tool, arguments, description.Text) => Mentions = description.Mentions;

    /// <summary>Where the description refers to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Mentions { get; init; }

    internal LiveText LiveDescription
    {
        get => new(Description, Mentions);
        init => (Description, Mentions) = (value.Text, value.Mentions);
    }

    internal ProposedCall Render(GuestResolver guests) =>
        Mentions is null ? this : this with { LiveDescription = LiveDescription.Render(guests) };
}
