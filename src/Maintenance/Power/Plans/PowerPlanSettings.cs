using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

/// <summary>When a power plan acts. The first shutdown condition that is met starts the shutdown, and a low battery always does.</summary>
public sealed record PowerPlanSettings(
    [Description("the key of the UPS, from get_ups_status"), ValuesFrom("get_ups_status"), Length(1, 64)] string Ups,
    [Description("VMIDs of unimportant guests, which stop first")] IReadOnlyList<int>? EarlyGuests = null,
    [Description("minutes on battery until these guests stop"), Range(1, 1440)] int EarlyAfterMinutes = 3,
    [Description("shut down at this charge; 0 is off"), Range(0, 95)] int ShutdownChargePercent = 40,
    [Description("shut down at this remaining runtime; 0 is off"), Range(0, 1440)] int ShutdownRuntimeMinutes = 10,
    [Description("shut down after this time on battery"), Range(1, 1440)] int? ShutdownAfterMinutes = null,
    [Description("minutes of stable power until the start"), Range(1, 360)] int StartAfterMinutes = 5,
    [Description("the charge that the start waits for"), Range(0, 100)] int StartChargePercent = 60,
    [Description("the keys of further UPSes that power the cluster")] IReadOnlyList<string>? OtherUpses = null,
    [
        Description("how many UPSes the cluster needs; default: 1 if all power the same nodes, otherwise all"),
        Range(1, 8)
    ]
        int? MinSupplies = null
);

/// <summary>What a run of a power plan does.</summary>
public enum PowerPlanStep
{
    StopEarly,
    ShutDown,
    Start,
}

[JsonConverter(typeof(CamelCaseEnumConverter<PowerPlanMode>))]
public enum PowerPlanMode
{
    /// <summary>The plan changes nothing, and reports what it would do.</summary>
    ReportOnly,
    Armed,
}

/// <summary>The arguments of <c>run_power_plan</c>.</summary>
internal sealed record PowerPlanArguments(
    PowerPlanStep Step,
    PowerPlanSettings Settings,
    IReadOnlyList<string>? IncludeProtected,
    string Cluster
)
{
    public const string Tool = "run_power_plan";

    public string ToJson() => JsonSerializer.Serialize(this, PowerPlanArgumentsJson.Default.PowerPlanArguments);
}

internal sealed class PowerPlanStepConverter()
    : JsonStringEnumConverter<PowerPlanStep>(JsonNamingPolicy.SnakeCaseLower);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    Converters = [typeof(PowerPlanStepConverter)]
)]
[JsonSerializable(typeof(PowerPlanArguments))]
internal sealed partial class PowerPlanArgumentsJson : JsonSerializerContext;
