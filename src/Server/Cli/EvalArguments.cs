using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Server.Evaluation;

namespace Jarvis.Server.Cli;

/// <summary>The validated flags of <c>jarvis eval</c>.</summary>
internal sealed record EvalArguments(
    string Model,
    IReadOnlyList<(string Id, ModelScenario Scenario)> Scenarios,
    TimeSpan Timeout,
    decimal MaxUsd,
    bool Verbose
)
{
    private const string AllJobs = "jobs";

    [Limit("Longest time per scenario that `jarvis eval` accepts")]
    private const int MaxTimeoutSeconds = 3_600;
    private const int MaxUsdUpperBound = 1_000;

    /// <exception cref="FormatException">A flag is missing or invalid. The message is for the user.</exception>
    public static EvalArguments Parse(IReadOnlyDictionary<string, string> flags)
    {
        if (flags.GetValueOrDefault("--model") is not { Length: > 0 } model)
        {
            throw new FormatException("--model is required. Use a name from Settings → Models, or built-in.");
        }

        var timeout = flags.GetValueOrDefault("--timeout", "300");
        var seconds = DurationText.ParseSeconds(timeout) ?? DurationText.ParseSeconds($"{timeout}s") ?? 0;
        if (seconds is < 1 or > MaxTimeoutSeconds)
        {
            throw new FormatException($"--timeout must be 1 to {MaxTimeoutSeconds} seconds, not '{timeout}'.");
        }

        var limit = flags.GetValueOrDefault("--max-usd", "2");
        if (
            !decimal.TryParse(limit, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var maxUsd)
            || maxUsd is <= 0 or > MaxUsdUpperBound
        )
        {
            throw new FormatException($"--max-usd must be more than 0 and at most {MaxUsdUpperBound}, not '{limit}'.");
        }

        var scenarios = SelectScenarios(flags.GetValueOrDefault("--cases"), flags.GetValueOrDefault("--scenario"));
        return new(model, scenarios, TimeSpan.FromSeconds((double)seconds), maxUsd, flags.ContainsKey("--verbose"));
    }

    private static List<(string Id, ModelScenario Scenario)> SelectScenarios(string? folder, string? selection)
    {
        var all = ScenarioReader.ReadAll(folder);
        if (all.Count == 0)
        {
            throw new FormatException($"--cases: '{folder}' has no .yaml files.");
        }

        var jobIds = all.Keys.Where(id => all[id].IsJob).ToList();
        var names = selection?.Split(',', StringSplitOptions.TrimEntries) ?? [.. all.Keys];
        var ids = names.SelectMany(name => name == AllJobs && jobIds.Count > 0 ? jobIds : [name]).Distinct().ToList();
        if (ids.Except(all.Keys).FirstOrDefault() is { } unknown)
        {
            throw new FormatException($"unknown scenario '{unknown}'. Available: {string.Join(", ", all.Keys)}.");
        }

        return [.. ids.Select(id => (id, all[id]))];
    }
}
