using Jarvis.Server.Investigation.Diagnosis.Scoring;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis eval --diagnosis</c>: scores the diagnosis without a model on recorded scenarios.</summary>
internal static class DiagnosisEvalCommand
{
    public static async Task<int> RunAsync(ParsedArguments args)
    {
        if (args.Flags.ContainsKey("--model"))
        {
            await args.Console.Error.WriteLineAsync("jarvis: --diagnosis uses no model. Remove --model.");
            return CliCommands.UsageError;
        }

        var all = DiagnosisScenarioReader.Ids;
        var names = args.Flags.GetValueOrDefault("--scenario")?.Split(',', StringSplitOptions.TrimEntries);
        if (names?.FirstOrDefault(name => !all.Any(id => Matches(id, name))) is { } unknown)
        {
            await args.Console.Error.WriteLineAsync(
                $"jarvis: unknown scenario or group '{unknown}'. Available: {string.Join(", ", all)}."
            );
            return CliCommands.UsageError;
        }

        List<DiagnosisScore> scores;
        try
        {
            scores =
            [
                .. all.Where(id => names?.Any(name => Matches(id, name)) ?? true)
                    .Select(DiagnosisScenarioReader.Read)
                    .Select(DiagnosisScorer.Score),
            ];
        }
        catch (FormatException e)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {e.Message}");
            return CliCommands.Failed;
        }

        foreach (var line in DiagnosisScorer.Format(scores, args.Flags.ContainsKey("--verbose")))
        {
            await args.Console.Output.WriteLineAsync(line);
        }

        return 0;
    }

    private static bool Matches(string id, string name) => id == name || id.Split('/').Contains(name);
}
