using System.ComponentModel.DataAnnotations;

namespace Jarvis.Assistant.Investigation;

/// <summary>Options for the investigation of incidents.</summary>
public sealed class InvestigationOptions
{
    internal const string Section = "Investigation";

    /// <summary>
    /// Whether a new incident is investigated automatically. A model takes part only if Monitoring:GuessByModel is true.
    /// </summary>
    public bool Automatic { get; set; } = true;

    /// <summary>The name of the model provider that investigates. Empty selects the strongest available one.</summary>
    public string? Provider { get; set; }

    /// <summary>The maximum number of tool calls in one investigation.</summary>
    [Range(0, 50)]
    public int MaxToolCalls { get; set; } = 12;

    /// <summary>The maximum number of seconds that the model and its tool calls may take in one investigation.</summary>
    [Range(10, 240)]
    public int MaxSeconds { get; set; } = 180;

    /// <summary>The maximum cost of one investigation in US cents. The spending caps also apply.</summary>
    [Range(1, 1000)]
    public int MaxCostCents { get; set; } = 50;

    /// <summary>The maximum number of automatic investigations per hour that may use a model.</summary>
    [Range(0, 100)]
    public int MaxAutomaticPerHour { get; set; } = 6;
}
