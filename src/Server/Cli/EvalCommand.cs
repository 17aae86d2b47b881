using System.Data.Common;
using System.Globalization;
using Jarvis.Server.Evaluation;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis eval</c>: scores a model on the simulator.</summary>
internal static class EvalCommand
{
    /// <summary>More errors in a row suggest that the model is unreachable or misconfigured.</summary>
    [Limit("Errors in a row that stop `jarvis eval`")]
    private const int MaxConsecutiveErrors = 3;

    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        EvalArguments arguments;
        try
        {
            arguments = EvalArguments.Parse(args.Flags);
        }
        catch (FormatException e)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {e.Message}");
            return CliCommands.UsageError;
        }

        DirectoryInfo? workFolder = null;
        try
        {
            workFolder = Directory.CreateTempSubdirectory("jarvis-eval-");
            var configuration = CommandSettings.Load(args);
            var agentSettings = GetAgentSettings(configuration, arguments.MaxUsd);
            await using var model = await EvaluatedModel.LoadAsync(
                arguments.Model,
                agentSettings,
                CommandSettings.GetSecretProtector(configuration),
                new(Path.Combine(workFolder.FullName, "models")),
                cancellationToken
            );
            await WriteIntroductionAsync(args.Console.Output, model, arguments);
            var runner = new ScenarioRunner(model, agentSettings, workFolder.FullName, arguments.Timeout);
            await RunScenariosAsync(args.Console.Output, runner, arguments, cancellationToken);
            return 0;
        }
        catch (Exception e)
            when (e
                    is EvaluationException
                        or OptionsValidationException
                        or DbException
                        or IOException
                        or UnauthorizedAccessException
            )
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {e.Message}");
            return CliCommands.Failed;
        }
        finally
        {
            workFolder?.Delete(recursive: true);
        }
    }

    /// <summary>No other setting reaches the sandbox, so it cannot know a real cluster, host or collector.</summary>
    private static Dictionary<string, string?> GetAgentSettings(IConfiguration configuration, decimal maxUsd) =>
        new(
            configuration.GetSection("Agent").AsEnumerable().Where(pair => pair.Value is not null),
            StringComparer.OrdinalIgnoreCase
        )
        {
            ["Agent:DailyUsd"] = maxUsd.ToString(CultureInfo.InvariantCulture),
            ["Agent:MonthlyUsd"] = maxUsd.ToString(CultureInfo.InvariantCulture),
        };

    private static async Task WriteIntroductionAsync(TextWriter output, EvaluatedModel model, EvalArguments arguments)
    {
        var title = model.Card is null ? "the built-in parser" : $"{model.Name} ({model.Card.Id})";
        await output.WriteLineAsync($"Evaluating {title} on a simulated cluster.");
        if (model.Card is { Price.IsKnown: false })
        {
            await output.WriteLineAsync("The price of this model is unknown, so --max-usd cannot limit the run.");
        }
        else if (model.Card is { Price: { IsFree: false } price })
        {
            await output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"""
                    This model costs {price.Input:0.00} USD per million input tokens and {price.Output:0.00} USD per million output tokens.
                    The run stops once it has cost {arguments.MaxUsd:0.00##} USD (--max-usd). It does not count towards the server's spending caps.
                    """
                )
            );
        }

        if (model.Card is { CallsTools: false })
        {
            await output.WriteLineAsync("Tool calling is turned off for this model, so most scenarios will fail.");
        }

        await output.WriteLineAsync($"\n{ScoreTable.Header}");
    }

    private static async Task RunScenariosAsync(
        TextWriter output,
        ScenarioRunner runner,
        EvalArguments arguments,
        CancellationToken cancellationToken
    )
    {
        var results = new List<ScenarioResult>();
        try
        {
            foreach (var (id, scenario) in arguments.Scenarios)
            {
                if (results.Sum(result => result.CostUsd) >= arguments.MaxUsd)
                {
                    throw new EvaluationException("stopped at the cost limit. Raise --max-usd to run every scenario.");
                }

                if (
                    results.TakeLast(MaxConsecutiveErrors).Count(result => result.Error is not null)
                    == MaxConsecutiveErrors
                )
                {
                    throw new EvaluationException($"stopped after {MaxConsecutiveErrors} errors in a row.");
                }

                var latest = await runner.RunAsync(id, scenario, cancellationToken);
                results.Add(latest);
                await output.WriteLineAsync(ScoreTable.FormatRow(latest));
                foreach (var line in arguments.Verbose ? ScoreTable.FormatTranscript(latest) : [])
                {
                    await output.WriteLineAsync(line);
                }
            }
        }
        finally
        {
            await output.WriteLineAsync($"\n{ScoreTable.FormatSummary(results, arguments.Scenarios.Count)}");
        }

        if (results.All(result => result.Error is not null))
        {
            throw new EvaluationException("the model completed no scenario.");
        }
    }
}
