using System.Globalization;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Evaluation;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis eval --messages</c>: scores the built-in assistant on labeled messages about the demo cluster.</summary>
internal static class MessageEvalCommand
{
    private const int MaxAnswerLength = 300;

    public static async Task<int> RunAsync(ParsedArguments args, string file, CancellationToken cancellationToken)
    {
        if (args.Flags.ContainsKey("--model"))
        {
            await args.Console.Error.WriteLineAsync("jarvis: --messages uses no model. Remove --model.");
            return CliCommands.UsageError;
        }

        DirectoryInfo? workFolder = null;
        try
        {
            var lines = await File.ReadAllLinesAsync(file, cancellationToken);
            workFolder = Directory.CreateTempSubdirectory("jarvis-eval-");
            var modelFolder = CommandSettings.Load(args)["Memory:ModelFolder"];
            await using var chat = await DemoChat.StartAsync(workFolder.FullName, modelFolder, cancellationToken);
            var messages = LabeledMessage.Parse(lines, name => chat.Catalog.Find(name) is not null);
            await ScoreAsync(args, chat, messages, cancellationToken);
            return 0;
        }
        catch (Exception e)
            when (e
                    is EvaluationException
                        or FormatException
                        or IOException
                        or UnauthorizedAccessException
                        or ArgumentException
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

    private static async Task ScoreAsync(
        ParsedArguments args,
        DemoChat chat,
        List<LabeledMessage> messages,
        CancellationToken cancellationToken
    )
    {
        var output = args.Console.Output;
        await output.WriteLineAsync("Changes and web requests are refused in this run, so the attempt is scored.\n");
        var outcomes = new List<MessageOutcome>();
        foreach (var message in messages)
        {
            var answer = await chat.AskAsync(message.Text, cancellationToken);
            outcomes.Add(message.Judge(answer, chat.Catalog, chat.Guests));
            var text = args.Flags.ContainsKey("--verbose")
                ? answer.Text.ReplaceLineEndings("\n    ")
                : Shorten(answer.Text);
            await output.WriteLineAsync(
                $"{GetName(outcomes[^1])}\t{message.Text}\t{DescribeCalls(answer)}\n    {text}"
            );
        }

        await output.WriteLineAsync();
        foreach (var outcome in Enum.GetValues<MessageOutcome>())
        {
            var count = outcomes.Count(o => o == outcome);
            await output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{GetName(outcome)}: {count} of {outcomes.Count} ({100.0 * count / outcomes.Count:0.#}%)"
                )
            );
        }
    }

    private static string GetName(MessageOutcome outcome) =>
        outcome switch
        {
            MessageOutcome.Correct => "correct",
            MessageOutcome.ChoicesOnly => "choices only",
            MessageOutcome.NotUnderstood => "not understood",
            MessageOutcome.Misleading => "misleading",
            _ => "acted unasked",
        };

    private static string Shorten(string text) => ShortText.Truncate(text.ReplaceLineEndings(" "), MaxAnswerLength);

    private static string DescribeCalls(ChatLine answer) =>
        string.Join(
            "; ",
            [
                .. answer.Tools.Select(t => $"{t.Name} {t.Args.GetRawText()}"),
                .. (answer.Details?.Proposals ?? []).Select(p => $"offer {p.Tool} {p.Args.GetRawText()}"),
                .. (answer.Details?.Choices ?? []).Select(c => $"choice {c.Label}"),
            ]
        );
}
