using System.CommandLine;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Bench.Scoring;

/// <summary><c>score diagnosis</c>: scores the diagnosis without a model, on scenarios or a folder of cases.</summary>
internal sealed class DiagnosisEvalCommand
{
    private const string CaseExtension = ".json";

    private readonly Option<string> _cases = new("--cases")
    {
        Description = "score the JSON cases in this folder instead",
    };
    private readonly Option<string> _scenarios = new("--scenario")
    {
        Description = "only these scenarios or groups, separated by commas",
    };
    private readonly Option<bool> _verbose = new("--verbose") { Description = "print each answer" };

    public Command Create()
    {
        var command = new Command("diagnosis", "Scores the diagnosis without a model.")
        {
            _cases,
            _scenarios,
            _verbose,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult args, CancellationToken cancellationToken)
    {
        var folder = args.GetValue(_cases);
        if (folder is not null && !Directory.Exists(folder))
        {
            return await FailAsync(args, $"--cases: the folder '{folder}' does not exist.");
        }

        try
        {
            return await ScoreAsync(args, folder, cancellationToken);
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            return await FailAsync(args, e.Message);
        }
    }

    private async Task<int> ScoreAsync(ParseResult args, string? folder, CancellationToken cancellationToken)
    {
        var all = folder is null ? DiagnosisScenarioReader.Ids : ListCases(folder);
        if (all.Count == 0)
        {
            return await FailAsync(args, $"--cases: '{folder}' has no {CaseExtension} files.");
        }

        var names = args.GetValue(_scenarios)?.Split(',', StringSplitOptions.TrimEntries);
        if (names?.FirstOrDefault(name => !all.Any(id => Matches(id, name))) is { } unknown)
        {
            var message = $"unknown scenario or group '{unknown}'. Available: {string.Join(", ", all)}.";
            return await FailAsync(args, message);
        }

        var catalog = new ErrorCatalog();
        List<DiagnosisScore> scores = [];
        foreach (var id in all.Where(id => names?.Any(name => Matches(id, name)) ?? true))
        {
            var json = folder is null
                ? null
                : await File.ReadAllTextAsync(Path.Combine(folder, id + CaseExtension), cancellationToken);
            scores.Add(
                json is null
                    ? DiagnosisScorer.Score(DiagnosisScenarioReader.Read(id))
                    : ReportedCaseScorer.Score(id, json, catalog)
            );
        }

        foreach (var line in DiagnosisScorer.Format(scores, args.GetValue(_verbose)))
        {
            await args.InvocationConfiguration.Output.WriteLineAsync(line);
        }

        return 0;
    }

    private static List<string> ListCases(string folder) =>
        [
            .. Directory
                .EnumerateFiles(folder, $"*{CaseExtension}", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(folder, file)[..^CaseExtension.Length].Replace('\\', '/'))
                .Order(StringComparer.Ordinal),
        ];

    private static bool Matches(string id, string name) => id == name || id.Split('/').Contains(name);

    private static async Task<int> FailAsync(ParseResult args, string message)
    {
        await args.InvocationConfiguration.Error.WriteLineAsync($"bench: {message}");
        return 1;
    }
}
